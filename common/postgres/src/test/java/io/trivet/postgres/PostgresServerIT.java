package io.trivet.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the bundled PostgreSQL. Select another version with {@code -Dpostgres=14}. */
class PostgresServerIT {
    private PostgresServer server;

    @BeforeEach
    void start() {
        server = PostgresServer.temporary();
        PostgresTestClient.get(server, "create table fruit as select 'plum' as name");
    }

    @AfterEach
    void end() {
        server.close();
    }

    private String fruit() {
        return PostgresTestClient.get(server, "select name from fruit");
    }

    @Test
    void hasASupportedVersionAndDurableSettings() {
        int version = Integer.parseInt(PostgresTestClient.get(server, "show server_version_num")) / 10_000;
        assertTrue(version >= 14 && version <= 18, "version " + version);
        assertEquals(PostgresBinaries.current().version(), version);
        assertEquals("on", PostgresTestClient.get(server, "show fsync"));
        assertEquals("on", PostgresTestClient.get(server, "show full_page_writes"));
        assertEquals("on", PostgresTestClient.get(server, "show synchronous_commit"));
        assertEquals("on", PostgresTestClient.get(server, "show data_checksums"));
    }

    @Test
    void theWorkersUserIsNotASuperuser() {
        assertEquals("off", PostgresTestClient.get(server, "show is_superuser"));
        assertNotEquals(server.access().password(), server.superuserAccess().password());
    }

    @Test
    void keepsDataAndCredentialsAcrossRestarts() {
        PostgresAccess access = server.access();
        server.stop();
        server.start();
        assertEquals("plum", fruit());
        server.stopImmediately();
        assertFalse(server.isRunning());
        server.start();
        assertEquals("plum", fruit());
        server.kill();
        assertFalse(server.isRunning());
        server.start();
        assertEquals("plum", fruit());
        assertEquals(access, server.access());
    }

    @Test
    void isFoundByItsDirectoryAlone() {
        PostgresServer found = PostgresServer.in(server.home());
        assertEquals(server.access(), found.access());
        assertEquals(server.process(), found.process());
        found.stop();
        assertFalse(server.isRunning());
        server.stop();
    }

    @Test
    void answersNothingWhilePausedAndEverythingAfterwards() {
        try (PostgresTestClient client = new PostgresTestClient(server.access())) {
            server.pause();
            assertTrue(server.process().orElseThrow().isPaused());
            Future<String> answer = client.query("select name from fruit");
            assertFalse(answer.isComplete());
            server.unpause();
            assertFalse(server.process().orElseThrow().isPaused());
            assertEquals("plum", PostgresTestClient.result(answer));
        }
    }

    @Test
    void isStoppedAndKilledWhilePausedToo() {
        server.pause();
        server.stop();
        assertFalse(server.isRunning());
        server.start();
        server.pause();
        server.kill();
        assertFalse(server.isRunning());
    }

    @Test
    void startsAfterItsPidWasReused() throws IOException {
        server.kill();
        // PostgreSQL mistakes a reused PID for a server only if the process belongs to the same user.
        long another = server.process()
                .map(ProcessControl::pid)
                .orElse(ProcessHandle.current().pid());
        Files.writeString(server.home().resolve("data/postmaster.pid"), another + "\n");
        assertFalse(server.isRunning());
        server.start();
        assertEquals("plum", fruit());
    }

    @Test
    void appliesCustomSettings() {
        server.stop();
        PostgresServer changed = PostgresServer.in(server.home(), Map.of("log_line_prefix", "it's \\ me"));
        changed.start();
        assertEquals("it's \\ me", PostgresTestClient.get(server, "show log_line_prefix"));
    }

    @Test
    void aCopyIsIndependentOfTheOriginal() throws IOException {
        PostgresServer copy = PostgresServer.in(Files.createTempDirectory("trivet-copy"));
        try {
            server.stop();
            server.copyTo(copy.home());
            server.start();
            PostgresTestClient.get(server, "update fruit set name = 'pear'");
            copy.start(0);
            assertEquals("plum", PostgresTestClient.get(copy, "select name from fruit"));
            assertEquals("pear", fruit());
        } finally {
            copy.stopImmediately();
            copy.delete();
        }
    }

    @Test
    void closeDeletesATemporaryServer() {
        ProcessControl process = server.process().orElseThrow();
        server.close();
        assertFalse(process.isAlive());
        assertFalse(Files.exists(server.home()));
    }
}
