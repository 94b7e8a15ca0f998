package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.fixture.TestRun;
import io.trivet.local.cluster.TlsMode;
import io.trivet.simulation.mutant.SourcePatch;
import io.trivet.system.answers.DenseRun;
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
import org.junit.jupiter.api.function.Executable;

/** Checks single keys and transactions under random faults, and all other reads under dense changes of leader. */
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
    void staysLinearizableUnderRandomFaults() throws Throwable {
        assumeFalse(mutant.filter(ChaosMutant::isDense).isPresent(), "The mutant is for the dense phase.");
        runOrCatchMutant(() -> run(mutant));
    }

    @Test
    void densePhaseGetsOnlyRightAnswers() throws Throwable {
        assumeTrue(mutant.map(ChaosMutant::isDense).orElse(true), "The mutant is for the random faults.");
        List<String> program = program(mutant.map(ChaosMutant::patch).stream().toList());
        runOrCatchMutant(() -> {
            try (DenseRun dense = new DenseRun(program, LOGS.resolve("dense"))) {
                dense.run(TestRun.SHORT ? Duration.ZERO : time);
            }
        });
    }

    private void runOrCatchMutant(Executable phase) throws Throwable {
        if (mutant.isEmpty()) {
            phase.execute();
        } else {
            String bug = mutant.get().text();
            GuaranteeViolation caught = assertThrows(GuaranteeViolation.class, phase, "Not caught: " + bug);
            System.out.printf("CAUGHT: %s, by: %s%n", bug, caught.getMessage());
        }
    }

    private static List<String> program(List<SourcePatch> patches) throws IOException {
        return patches.isEmpty() ? LocalTestCluster.PROGRAM : PatchedLauncher.command(patches);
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
            LocalTestCluster cluster =
                    new LocalTestCluster(CONTROLLERS, WORKERS, program(patches), clocks, TlsMode.CLUSTER);
            run(cluster, Optional.of(cluster));
        }
    }

    private void run(ClusterUnderTest cluster, Optional<LocalTestCluster> resizable) throws IOException {
        try (ChaosRun chaos = new ChaosRun(cluster, resizable, seed, LOGS)) {
            chaos.run(time);
        }
    }
}
