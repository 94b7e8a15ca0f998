package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a seed always produces the same trace. Replaying a violation depends on it. */
final class DeterminismIT {
    private static List<String> trace(long seed) {
        List<String> trace =
                Simulation.run(seed, RunOptions.DEFAULT.withTrace()).trace();
        assertTrue(trace.size() > 500, () -> "the trace is too short: " + trace.size() + " lines");
        return trace;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void sameSeedSameTrace(long seed) {
        List<String> first = trace(seed);
        Simulation.run(seed + 1_000, RunOptions.DEFAULT.withTrace());
        assertEquals(first, trace(seed));
    }

    @Test
    void anotherSeedAnotherTrace() {
        assertNotEquals(trace(1).subList(1, 500), trace(2).subList(1, 500));
    }

    @Test
    void tracingChangesNothing() {
        for (long seed = 0; seed < 10; seed++) {
            RunCounters silent = Simulation.run(seed, RunOptions.DEFAULT).counters();
            RunCounters traced =
                    Simulation.run(seed, RunOptions.DEFAULT.withTrace()).counters();
            assertEquals(silent.toString(), traced.toString());
        }
    }

    @Test
    void threadsDoNotDisturbOneAnother() {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (long seed = 20; seed < 24; seed++) {
                long each = seed;
                CompletableFuture<List<String>> one = CompletableFuture.supplyAsync(() -> trace(each), threads);
                CompletableFuture<List<String>> other = CompletableFuture.supplyAsync(() -> trace(each), threads);
                assertEquals(one.join(), other.join());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Identity hash codes and the iteration order of {@code Set.of} differ between JVMs. */
    @ParameterizedTest
    @ValueSource(strings = {"--seed 42 --all", "--healing --digest --seeds 10"})
    void anotherProcessMakesTheSameRun(String arguments) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String[] options = arguments.split(" ");
        List<String> command = new ArrayList<>(
                List.of(java, "-cp", System.getProperty("java.class.path"), SimulateCommand.class.getName()));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String there = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), there);
        StringWriter here = new StringWriter();
        assertEquals(
                0, SimulateCommand.commandLine().setOut(new PrintWriter(here)).execute(options));
        assertLinesMatch(here.toString().lines(), there.lines());
    }
}
