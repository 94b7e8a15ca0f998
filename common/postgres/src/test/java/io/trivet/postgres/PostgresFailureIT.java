package io.trivet.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Checks that failures have clear messages and leave nothing running. */
class PostgresFailureIT {
    private PostgresServer server;

    @BeforeEach
    void makeADirectory() throws IOException {
        server = PostgresServer.in(Files.createTempDirectory("trivet-failure"));
    }

    @AfterEach
    void removeIt() {
        server.stopImmediately();
        server.delete();
    }

    private static void assertFailsWith(String words, Executable executable) {
        String message = assertThrows(PostgresException.class, executable).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    void reportsAPortInUse() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            int port = socket.getLocalPort();
            assertFailsWith("on port " + port + ": its port is in use", () -> server.start(port));
            assertFalse(server.isRunning());
        }
        server.start(0);
        assertFailsWith("already running in " + server.home(), server::start);
        assertFailsWith("still running", server::delete);
        assertFailsWith("still running", () -> server.copyTo(Path.of("nowhere")));
    }

    @Test
    void reportsAnUnknownSetting() {
        PostgresServer wrong = PostgresServer.in(server.home(), Map.of("fsnyc", "on"));
        assertFailsWith("unrecognized configuration parameter \"fsnyc\"", wrong::start);
        assertFalse(wrong.isRunning());
    }

    @Test
    void rejectsADatabaseOfAnotherVersion() throws IOException {
        server.start();
        server.stop();
        Files.writeString(server.home().resolve("data/PG_VERSION"), "13\n");
        assertFailsWith("was created by PostgreSQL 13", server::start);
    }

    @Test
    void recreatesAHalfCreatedDatabase() throws IOException {
        Files.writeString(server.home().resolve("password"), "interrupted before anything else");
        Files.createDirectory(server.home().resolve("half"));
        Files.writeString(server.home().resolve("half/PG_VERSION"), "17\n");
        server.start();
        assertTrue(server.isRunning());
    }

    @Test
    void rejectsADirectoryWithOtherFiles() throws IOException {
        Files.writeString(server.home().resolve("thesis.txt"), "years of work");
        assertFailsWith("is not empty", server::start);
    }

    @Test
    void handlesAServerThatWasNeverStarted() {
        assertFailsWith("never been", server::access);
        assertFalse(server.isRunning());
        server.stop();
        server.kill();
    }

    @Test
    void rejectsAPathWithQuotes() {
        assertFailsWith("without quotes", () -> PostgresServer.in(server.home().resolve("it's")));
    }

    @Test
    void rejectsAnUnsupportedPlatform() {
        assertFailsWith("Windows 11 on amd64", new PostgresBinaries.Platform("Windows 11", "amd64")::archiveName);
        assertFailsWith("Linux on s390x", new PostgresBinaries.Platform("Linux", "s390x")::archiveName);
        assertEquals("postgres-darwin-arm_64.txz", new PostgresBinaries.Platform("Mac OS X", "aarch64").archiveName());
    }

    @Test
    void rejectsAnInvalidPostgresHome() {
        assertFailsWith(
                server.home() + "/bin/initdb is missing",
                () -> PostgresBinaries.installed(server.home().toString()));
        assertFailsWith("absolute path", () -> PostgresBinaries.installed("postgres"));
    }

    @Test
    void explainsAFullDisk() {
        SystemCommand full =
                SystemCommand.of("sh", "-c", "echo 'tar: write error: No space left on device' >&2; exit 2");
        assertFailsWith("It fails: there is no space left on the device. Output:\ntar", () -> full.run("It fails"));
    }

    @Test
    void reportsATimeout() {
        SystemCommand endless = new SystemCommand(List.of("sleep", "1000"), Duration.ofMillis(50));
        assertFailsWith("timed out after 0 s", () -> endless.run("It fails"));
    }

    @Test
    void reportsAMissingCommand() {
        assertFailsWith("It fails: ", () -> SystemCommand.of("no-such-command").run("It fails"));
    }
}
