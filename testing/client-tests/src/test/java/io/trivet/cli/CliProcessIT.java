package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.client.TrivetClient;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the launcher script, for all that needs a real process. */
@ExtendWith(TrivetExtension.class)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CliProcessIT {
    private static final String FIRST_RUN =
            "Optimizing the startup time. This takes some seconds, and happens only once.";

    private final String url;
    private Process process;

    @TempDir
    Path home;

    CliProcessIT(TrivetCluster cluster) {
        url = cluster.url("w1");
    }

    /** Installs a "java" that uses the class path of the tests, and that fails to create a class archive. */
    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.createDirectory(home.resolve("lib"));
        Files.copy(
                TestRun.ROOT.resolve("deploy/distribution/src/main/bin/trivet"),
                bin.resolve("trivet"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(bin.resolve("java"), """
            #!/usr/bin/env bash
            [[ $* = *TrivetCli* ]] && exec "$REAL_JAVA/bin/java" "${@/*trivet-quick.jar/$CLASSPATH}"
            """);
        assertTrue(bin.resolve("java").toFile().setExecutable(true));
    }

    @AfterEach
    void stop() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private BufferedReader start(String arguments) throws IOException {
        return start("", arguments);
    }

    private BufferedReader start(String wrapper, String arguments) throws IOException {
        // Unlike that of Java's own pipe, the output of cat ends only when every writer has ended.
        Files.writeString(
                home.resolve("run"),
                "set -o pipefail; { " + wrapper + " bin/trivet --timeout 30s " + arguments + "; } 2>&1 | cat");
        ProcessBuilder builder = new ProcessBuilder("bash", "run").directory(home.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "TRIVET_URL",
                        url,
                        "LC_ALL",
                        "C",
                        "JAVA_HOME",
                        home.toString(),
                        "REAL_JAVA",
                        System.getProperty("java.home"),
                        "CLASSPATH",
                        System.getProperty("java.class.path")));
        process = builder.start();
        BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
        assertEquals(FIRST_RUN, out.readLine());
        return out;
    }

    @Test
    void lockPassesStreamsSignalsAndTheExitCode(TrivetClient client) throws Exception {
        BufferedReader out =
                start("lock grün -- sh -c 'trap \"exit 42\" TERM; sleep 300 & echo € $LC_ALL $TRIVET_FENCING_NUMBER"
                        + " $TRIVET_LEASE; read signal; kill -s $signal $PPID; wait'");
        String line = out.readLine();
        assertTrue(line.matches("€ C \\d+ \\S+"), line);
        String write = "txn --timeout 30s if-held " + line.split(" ")[3] + " put a 1";
        CliRun.of(url, "", new byte[0], write).exits(0);
        CliRun.of(url, "", new byte[0], write.replaceFirst(":\\d+ ", " ")).exits(0);
        CliRun.of(url, "", new byte[0], write.replaceFirst(":(\\d+) ", ":$10 ")).exits(4);
        assertTrue(client.lock("grün").tryAcquire().await().isEmpty());
        process.outputWriter().append("TERM\n").flush();
        assertEquals(42, process.waitFor());
        CliRun.of(url, "", new byte[0], write).exits(4);
        assertTrue(client.lock("grün").tryAcquire().await().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"kill -KILL $$, 0, 137", "exit 0, 1, 143"})
    void theLockOutlastsAScriptUntilItsJobEndsOrIsStopped(String end, int victim, int exitCode, TrivetClient client)
            throws Exception {
        BufferedReader out = start("lock a -- sh -c 'sleep 300 & echo $! $PPID; " + end + "'");
        List<ProcessHandle> jobAndTrivet = Stream.of(out.readLine().split(" "))
                .map(id -> ProcessHandle.of(Long.parseLong(id)).orElseThrow())
                .toList();
        assertTrue(out.readLine()
                .contains("that it has left: " + jobAndTrivet.getFirst().pid() + "."));
        assertTrue(client.lock("a").tryAcquire().await().isEmpty());

        jobAndTrivet.get(victim).destroy();
        assertEquals(exitCode, process.waitFor());
        assertTrue(client.lock("a").tryAcquire().await().isPresent());
    }

    @Test
    void aKeyExistsWhileItsCommandRuns(TrivetClient client) throws Exception {
        BufferedReader out =
                start("put web up --ttl 1h --while sh -c 'sleep 300 & echo $0; read code; exit $code' --help");
        assertEquals("--help", out.readLine());
        assertEquals("up", client.get("web").await().orElseThrow().text());
        process.outputWriter().append("42\n").flush();
        assertEquals(42, process.waitFor());
        assertTrue(client.get("web").await().isEmpty());
    }

    @Test
    void aRegisteredCommandOutlastsTheLossOfItsKey(TrivetClient client) throws Exception {
        BufferedReader out =
                start("put web up --ttl 4s --register --while sh -c 'echo started; read code; exit $code'");
        assertEquals("started", out.readLine());
        Waits.awaitInCluster(() -> client.delete("web").await());
        Waits.awaitInCluster(() -> client.get("web").await().isPresent());
        process.outputWriter().append("42\n").flush();
        assertEquals(42, process.waitFor());
        Waits.awaitInCluster(() -> client.get("web").await().isEmpty());
    }

    @Test
    void aLostLockStopsDescendantsThatIgnoreTerm(TrivetCluster cluster) throws Exception {
        BufferedReader out = start("lock a --lease 6s -- sh -c '(trap \"\" TERM; echo started; sleep 300) & wait'");
        assertEquals("started", out.readLine());
        cluster.clear();
        assertEquals(7, process.waitFor());
    }

    /** Root without the capability to kill may not signal the processes of other users. */
    @Test
    void aLostLockNamesAProcessThatCannotBeStopped(TrivetCluster cluster) throws Exception {
        String mayNotKill = "setpriv --bounding-set=-kill --inh-caps=-kill";
        String otherUser = "setpriv --reuid=65534";
        Process trial = new ProcessBuilder("sh", "-c", mayNotKill + " " + otherUser + " true").start();
        assumeTrue(trial.waitFor() == 0, "needs root and setpriv");
        BufferedReader out =
                start(mayNotKill, "lock a --lease 6s -- " + otherUser + " sh -c 'echo $$; exec sleep 300'");
        ProcessHandle survivor =
                ProcessHandle.of(Long.parseLong(out.readLine())).orElseThrow();
        try {
            cluster.clear();
            String message = out.readLine();
            assertTrue(message.contains("still run without the lease: " + survivor.pid() + "."), message);
        } finally {
            survivor.destroyForcibly();
        }
        assertEquals(7, process.waitFor());
    }

    @Test
    void aClosedPipeEndsAWatchSilently(TrivetClient client) throws Exception {
        client.put("a", "x".repeat(500_000)).await();
        BufferedReader errors = start("watch --existing | true");
        assertEquals(141, process.waitFor());
        assertNull(errors.readLine());
    }
}
