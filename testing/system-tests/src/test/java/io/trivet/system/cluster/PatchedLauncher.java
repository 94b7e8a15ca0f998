package io.trivet.system.cluster;

import io.trivet.fixture.TestRun;
import io.trivet.simulation.mutant.SourcePatch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs local clusters with changed sources, so that the product needs no test hooks. */
public final class PatchedLauncher {
    /** Keeps the launcher from running PostgreSQL, so that the workers can have {@code DATA_DIR}. */
    public static final SourcePatch WITHOUT_POSTGRES = SourcePatch.in("LocalCluster")
            .remove("postgresByWorker.put(node.name(), PostgresProcess.of(directory, node, postgresSettings));")
            // A removed worker exits before its PostgreSQL does, whose files would then vanish during their deletion.
            .insertAfter("process(name).stop();", """
                    io.trivet.postgres.PostgresServer.in(
                            io.trivet.postgres.OwnPostgres.home(directory.resolve(name.replace("w", "pg")))).stop();
                    """);

    private static final Path JAR = TestRun.INSTALLATION.resolve("lib/trivet.jar");
    private static final Path PATCHED_CLASSES = Path.of("target/patches");

    private PatchedLauncher() {}

    /** Returns a replacement for deploy/local with the patched classes first on the class path, which nodes inherit. */
    public static List<String> command(List<SourcePatch> patches) throws IOException {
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
