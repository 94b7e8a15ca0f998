package io.trivet.k8s;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Renders an overlay as {@code kubectl apply -k} would, with kubectl or kustomize. It needs no cluster. */
final class Kustomize {
    /** Relative to this module's directory, where the tests run. */
    private static final List<List<String>> PROGRAMS =
            List.of(List.of("kubectl", "kustomize"), List.of("kustomize", "build"));

    private static final long TIMEOUT_SECONDS = 60;

    private Kustomize() {}

    static boolean isInstalled() {
        return program().isPresent();
    }

    private static Optional<List<String>> program() {
        return PROGRAMS.stream()
                .filter(program -> Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program.get(0)))))
                .findFirst();
    }

    static String render(Path directory) {
        List<String> command = Stream.concat(program().orElseThrow().stream(), Stream.of(directory.toString()))
                .toList();
        try {
            Path errors = Files.createTempFile("kustomize", "err");
            Process process =
                    new ProcessBuilder(command).redirectError(errors.toFile()).start();
            String rendered = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            boolean exited = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            String stderr = Files.readString(errors);
            Files.delete(errors);
            if (!exited || process.exitValue() != 0 || !stderr.isEmpty()) {
                throw new AssertionError(command + " failed: " + stderr);
            }
            return rendered;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
