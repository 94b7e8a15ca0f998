package io.trivet.system.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs commands on the host with a time limit. */
public record HostShell(Map<String, String> environment, Duration limit) {
    /** Returns the output, or fails if the exit code is not 0. */
    public String run(List<String> command) {
        Result result = tryRun(command);
        if (result.code != 0) {
            throw new AssertionError(
                    String.join(" ", command) + " exited with code " + result.code + ": " + result.text);
        }
        return result.text;
    }

    public String run(String... command) {
        return run(List.of(command));
    }

    record Result(int code, String text) {}

    /** Captures the output in a file. A pipe would stay open as long as any child process runs. */
    Result tryRun(List<String> command) {
        try {
            Path file = Files.createTempFile("trivet-output", "");
            try {
                ProcessBuilder builder = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectOutput(file.toFile());
                builder.environment().putAll(environment);
                Process process = builder.start();
                if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                    process.destroy();
                    return new Result(-1, Files.readString(file) + "\nTimed out after " + limit);
                }
                return new Result(process.exitValue(), Files.readString(file).strip());
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
