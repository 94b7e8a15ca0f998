package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.local.TlsMode;
import io.trivet.simulation.mutant.SourcePatch;
import io.trivet.system.chaos.ChaosMutant;
import io.trivet.system.chaos.ChaosRun;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.ClockOffset;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.ComposeTestCluster;
import io.trivet.system.cluster.LocalTestCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks linearizability on a real cluster under random faults. */
class ChaosIT {
    private static final boolean BOTH_ROLES = Boolean.getBoolean("bothRoles");
    private static final int CONTROLLERS = BOTH_ROLES ? 0 : 2;
    private static final int WORKERS = BOTH_ROLES ? 3 : 4;
    private static final Path LOGS = Path.of("target", "chaos-logs");
    private static final Path JAR = TestRun.INSTALLATION.resolve("lib/trivet.jar");
    private static final Path PATCHED_CLASSES = Path.of("target/patches");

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
                    patches.isEmpty() ? LocalTestCluster.PROGRAM : patchedCommand(patches),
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

    /** Returns a replacement for deploy/local with the patched classes first on the class path, which nodes inherit. */
    private static List<String> patchedCommand(List<SourcePatch> patches) throws IOException {
        List<String> classPath = new ArrayList<>();
        for (SourcePatch patch : patches) {
            classPath.add(compile(patch).toAbsolutePath().toString());
        }
        classPath.add(JAR.toAbsolutePath().toString());
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                String.join(File.pathSeparator, classPath),
                "io.trivet.local.LocalCli");
    }

    private static Path compile(SourcePatch patch) throws IOException {
        Path directory = Files.createTempDirectory(Files.createDirectories(PATCHED_CLASSES), "classes");
        for (Map.Entry<String, byte[]> compiled : patch.compile().entrySet()) {
            Path file = directory.resolve(compiled.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, compiled.getValue());
        }
        return directory;
    }
}
