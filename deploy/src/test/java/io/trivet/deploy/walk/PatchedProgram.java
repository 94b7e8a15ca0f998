package io.trivet.deploy.walk;

import io.trivet.simulation.mutant.SourcePatch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs a real cluster with patched classes, by putting them first on the class path of every node. */
final class PatchedProgram {
    private static final Path JAR = Path.of("target/trivet.jar");
    private static final Path PATCHED_CLASSES = Path.of("target/patches");

    private PatchedProgram() {}

    /** Returns the command that replaces deploy/local. It passes its own class path on to the nodes. */
    static List<String> patchedCommand(List<SourcePatch> patches) throws IOException {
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
                "io.trivet.deploy.local.LocalCli");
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
