package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that every backup is one moment of the cluster, and that fencing numbers rise after a restore. */
final class BackupSimulationIT {
    private static final int SEEDS = 150;

    @Test
    void everyBackupIsOneMoment() {
        RunCounters total = new RunCounters();
        for (long seed = 1; seed <= SEEDS; seed++) {
            RunResult result = Simulation.run(seed, RunOptions.DEFAULT.withBackups());
            assertEquals(Optional.empty(), result.violation(), "seed " + seed);
            total.add(result.counters());
        }
        assertTrue(total.backups > 2 * SEEDS, () -> "too few backups completed during the faults: " + total);
    }
}
