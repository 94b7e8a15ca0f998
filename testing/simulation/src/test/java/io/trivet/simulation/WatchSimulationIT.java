package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests that watch clients converge on the cluster's state despite faults. */
final class WatchSimulationIT {
    private static final int SEEDS = 150;

    @Test
    void everyWatcherConverges() {
        RunCounters total = new RunCounters();
        List<String> violations = new ArrayList<>();
        LongStream.range(0, SEEDS)
                .mapToObj(seed -> Simulation.run(seed, RunOptions.DEFAULT.withWatchers()))
                .forEach(outcome -> {
                    total.add(outcome.counters());
                    outcome.violation().ifPresent(message -> violations.add("seed " + outcome.seed() + ": " + message));
                });
        assertEquals(List.of(), violations);
        assertTrue(
                total.watchEvents > 0 && total.resumed > 0 && total.resets > 0,
                () -> "a kind of watch event never occurred: " + total);
    }
}
