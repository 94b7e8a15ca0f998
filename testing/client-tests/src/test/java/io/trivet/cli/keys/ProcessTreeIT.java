package io.trivet.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProcessTreeIT {
    private static final String FORKS = "echo started; for i in $(seq 1500); do sleep 60 & done; wait";

    private Process process;
    private BufferedReader out;

    @TempDir
    Path directory;

    /** Unlike Java's own pipe, a named pipe ends only when every writer has ended. */
    private ProcessTree start(String script) throws Exception {
        Path pipe = directory.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        ProcessTree tree = new ProcessTree(new ProcessBuilder("sh", "-c", "exec >\"$0\"; " + script, pipe.toString()));
        process = tree.root();
        out = Files.newBufferedReader(pipe);
        assertEquals("started", out.readLine());
        return tree;
    }

    @AfterEach
    void stop() {
        process.destroyForcibly();
    }

    @Test
    void termMissesNoChildOfAScriptThatKeepsForking() throws Exception {
        assertEquals(List.of(), start(FORKS).stop(Duration.ofSeconds(5)));
        assertNull(out.readLine());
    }

    @Test
    void killMissesNoChildOfAScriptThatKeepsForking() throws Exception {
        assertEquals(List.of(), start("trap '' TERM; " + FORKS).stop(Duration.ZERO));
        assertNull(out.readLine());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anOrphanBelongsToTheTreeButADaemonDoesNot() throws Exception {
        ProcessTree tree = start("echo started; setsid sh -c 'sleep 60 >&- & echo $!'; sh -c 'sleep 60 & echo $!'");
        ProcessHandle daemon = ProcessHandle.of(Long.parseLong(out.readLine())).orElseThrow();
        ProcessHandle orphan = ProcessHandle.of(Long.parseLong(out.readLine())).orElseThrow();
        process.waitFor();

        Waits.awaitInCluster(() -> tree.search().equals(List.of(orphan)));
        assertEquals(List.of(), tree.stop(Duration.ZERO));
        assertNull(out.readLine());
        assertTrue(daemon.destroy());
    }

    @Test
    void aScriptCanCleanUpAfterTerm() throws Exception {
        start("trap 'echo clean; exit' TERM; echo started; while :; do sleep 1; done")
                .stop(Duration.ofSeconds(20));
        assertEquals("clean", out.readLine());
    }
}
