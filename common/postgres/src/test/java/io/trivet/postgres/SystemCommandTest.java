package io.trivet.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemCommandTest {
    @Test
    void returnsTheOutput() {
        assertEquals("plum\n", SystemCommand.of("echo", "plum").run("It failed"));
    }

    @Test
    void includesTheOutputInAFailure() {
        String output = assertThrows(
                        PostgresException.class,
                        () -> SystemCommand.of("sh", "-c", "echo overripe; exit 3")
                                .run("It failed"))
                .getMessage();
        assertTrue(output.contains("It failed") && output.contains("overripe"), output);
    }

    @Test
    void killsACommandAfterItsTimeout() {
        SystemCommand endless = new SystemCommand(List.of("sleep", "600"), Duration.ofMillis(100));
        String output = assertThrows(PostgresException.class, () -> endless.run("It failed"))
                .getMessage();
        assertTrue(output.contains("timed out"), output);
    }

    @Test
    void canIgnoreInterruptAndHangup() {
        assertEquals(
                "plum\n",
                SystemCommand.of("sh", "-c", "kill -s INT $$; kill -s HUP $$; echo plum")
                        .runIgnoringSignals("It failed"));
    }

    @Test
    void retriesIfASignalArrivesBeforeTheTrap(@TempDir Path directory) {
        SystemCommand hitAtFirst =
                SystemCommand.of("sh", "-c", "mkdir \"$1\" && exit 130; echo plum", "sh", directory + "/hit");
        assertTrue(hitAtFirst.runIgnoringSignals("It failed").endsWith("plum\n"));
    }

    /** Parallel streams that run commands can occupy the whole pool on a machine with few cores. */
    @Test
    void doesNotUseTheCommonPool() {
        int threads = ForkJoinPool.commonPool().getParallelism();
        CountDownLatch over = new CountDownLatch(1);
        try {
            for (int i = 0; i < threads; i++) {
                ForkJoinPool.commonPool().execute(() -> awaitQuietly(over));
            }
            assertEquals("plum\n", new SystemCommand(List.of("echo", "plum"), Duration.ofSeconds(20)).run("It failed"));
        } finally {
            over.countDown();
        }
    }

    private static void awaitQuietly(CountDownLatch over) {
        try {
            over.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
