package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.mutant.Simulator;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that linked sites keep their rules despite faults, and that the runs reach the cases that matter. */
final class SiteSimulationIT {
    private static final int SEEDS = 20;

    @Test
    void linkedSitesKeepTheirRules() {
        RunCounters total = new RunCounters();
        for (long seed = 0; seed < SEEDS; seed++) {
            RunResult result = new Simulator.Direct().run(seed, RunOptions.DEFAULT.withSites());
            assertEquals(Optional.empty(), result.violation(), "seed " + seed);
            total.add(result.counters());
        }
        assertTrue(
                total.conflicts > 0
                        && total.purges > 0
                        && total.plans > SEEDS
                        && total.sessionMoves > 0
                        && total.homeWrites > 0,
                total::toString);
    }
}
