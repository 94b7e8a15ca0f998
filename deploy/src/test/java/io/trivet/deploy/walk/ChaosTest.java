package io.trivet.deploy.walk;

import io.trivet.simulation.mutant.SourcePatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Run by deploy/chaos. */
@Tag("walk")
class ChaosTest {
    private static final int CONTROLLERS = 2;
    private static final int WORKERS = 4;
    private static final Path LOGS = Path.of("target", "chaos-logs");

    private final Duration time = Duration.ofSeconds(Long.getLong("chaos.seconds", 120));
    private final long seed = Long.getLong("chaos.seed", System.currentTimeMillis());
    private final Optional<ChaosMutant> mutant = Optional.ofNullable(System.getProperty("chaos.mutant"))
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
        throw new AssertionError("not caught: " + bug.text());
    }

    private void run(Optional<ChaosMutant> bug) throws IOException {
        if (Boolean.getBoolean("chaos.compose")) {
            run(new ComposeTestCluster(), Optional.empty());
        } else {
            List<SourcePatch> patches = new ArrayList<>();
            bug.map(ChaosMutant::patch).ifPresent(patches::add);
            boolean clocks = Boolean.getBoolean("chaos.clocks");
            if (clocks) {
                patches.add(ClockOffset.PATCH);
            }
            LocalTestCluster cluster = new LocalTestCluster(
                    CONTROLLERS,
                    WORKERS,
                    patches.isEmpty() ? LocalTestCluster.PROGRAM : PatchedProgram.patchedCommand(patches),
                    clocks);
            run(cluster, Optional.of(cluster));
        }
    }

    private void run(ClusterUnderTest cluster, Optional<LocalTestCluster> resizable) throws IOException {
        try (ChaosRun chaos = new ChaosRun(cluster, resizable, seed, LOGS)) {
            chaos.run(time);
        }
    }
}
