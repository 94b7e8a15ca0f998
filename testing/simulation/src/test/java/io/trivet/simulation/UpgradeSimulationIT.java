package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.node.HealingSimulation;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that upgrades and rollbacks keep all guarantees, and that the runs reach the cases that matter. */
final class UpgradeSimulationIT {
    private static final int SEEDS = 20;

    @Test
    void upgradesKeepAllGuarantees() {
        RunCounters total = new RunCounters();
        for (long seed = 0; seed < SEEDS; seed++) {
            RunResult result = HealingSimulation.run(seed, RunOptions.DEFAULT.withUpgrades());
            assertEquals(Optional.empty(), result.violation(), "seed " + seed);
            total.add(result.counters());
        }
        assertTrue(total.upgrades > SEEDS / 2 && total.misfits > SEEDS / 2, total::toString);
    }
}
