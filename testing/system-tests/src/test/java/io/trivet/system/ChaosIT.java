package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.local.cluster.TlsMode;
import io.trivet.simulation.mutant.SourcePatch;
import io.trivet.system.chaos.ChaosMutant;
import io.trivet.system.chaos.ChaosRun;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.ClockOffset;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.ComposeTestCluster;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.PatchedLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks linearizability on a real cluster under random faults. */
class ChaosIT {
    private static final boolean BOTH_ROLES = Boolean.getBoolean("bothRoles");
    private static final int CONTROLLERS = BOTH_ROLES ? 0 : 2;
    private static final int WORKERS = BOTH_ROLES ? 3 : 4;
    private static final Path LOGS = Path.of("target", "chaos-logs");

    private final Duration time = Duration.ofMinutes(Long.getLong("minutes", TestRun.LONG ? 2 : 1));
    private final long seed = Long.getLong("seed", System.currentTimeMillis());
    private final boolean clocks = Boolean.getBoolean("clocks");
    private final Optional<ChaosMutant> mutant = Optional.ofNullable(System.getProperty("mutant"))
            .filter(name -> !name.isEmpty())
            .map(ChaosMutant::named);

    @Test
    void staysLinearizableUnderRandomFaults() throws IOException {
        if (mutant.isEmpty()) {
            run(Optional.empty());
        } else {
            assertCaught(mutant.get());
        }
    }

    private void assertCaught(ChaosMutant bug) throws IOException {
        try {
            run(Optional.of(bug));
        } catch (GuaranteeViolation caught) {
            System.out.printf("CAUGHT: %s, by: %s%n", bug.text(), caught.getMessage());
            return;
        }
        throw new AssertionError("The mutant was not caught: " + bug.text());
    }

    private void run(Optional<ChaosMutant> bug) throws IOException {
        if (Boolean.getBoolean("compose")) {
            assertTrue(
                    bug.isEmpty() && !clocks, "-Dcompose runs unpatched code, so it allows no -Dmutant or -Dclocks.");
            run(new ComposeTestCluster(), Optional.empty());
        } else {
            List<SourcePatch> patches = new ArrayList<>();
            bug.map(ChaosMutant::patch).ifPresent(patches::add);
            if (clocks) {
                patches.add(ClockOffset.PATCH);
            }
            LocalTestCluster cluster = new LocalTestCluster(
                    CONTROLLERS,
                    WORKERS,
                    patches.isEmpty() ? LocalTestCluster.PROGRAM : PatchedLauncher.command(patches),
                    clocks,
                    TlsMode.CLUSTER);
            run(cluster, Optional.of(cluster));
        }
    }

    private void run(ClusterUnderTest cluster, Optional<LocalTestCluster> resizable) throws IOException {
        try (ChaosRun chaos = new ChaosRun(cluster, resizable, seed, LOGS)) {
            chaos.run(time);
        }
    }
}
