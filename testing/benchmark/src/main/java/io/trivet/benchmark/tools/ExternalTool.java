package io.trivet.benchmark.tools;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs an external program and collects its output. Closing the tool kills the program. */
public final class ExternalTool implements AutoCloseable {
    private static final long POLL_MILLIS = 50;

    private final List<String> command;
    private final Process process;
    private final CompletableFuture<String> output;

    private ExternalTool(List<String> command, Process process) {
        this.command = command;
        this.process = process;
        this.output = CompletableFuture.supplyAsync(() -> read(process.getInputStream()), ExternalTool::runOnNewThread);
    }

    public static ExternalTool start(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // Ignore the user's settings such as PGHOST, and force the English output that the parsers expect.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG") || name.startsWith("ETCD"));
        builder.environment().put("LC_ALL", "C");
        try {
            return new ExternalTool(command, builder.start());
        } catch (IOException e) {
            throw UserError.usage("Cannot run " + command.get(0) + " (" + e.getMessage() + ").");
        }
    }

    public static String run(Cancellation cancellation, Duration timeout, List<String> command) {
        try (ExternalTool tool = start(command)) {
            return tool.await(cancellation, timeout);
        }
    }

    /** Returns the version of a program, such as {@code etcd 3.4.23}. Fails with advice if it is not installed. */
    public static String version(String program, String debianPackage) {
        try {
            return firstLine(List.of(program, "--version")).replaceAll(" Version:| \\[.*| Copyright.*", "");
        } catch (UserError missing) {
            throw UserError.usage(
                    missing.getMessage() + " On Debian or Ubuntu, install it with: apt-get install " + debianPackage);
        }
    }

    /** Returns the first line of output, regardless of the exit code. */
    public static String firstLine(List<String> command) {
        try (ExternalTool tool = start(command)) {
            return tool.output.join().lines().findFirst().orElse("");
        }
    }

    /** Returns the output, or throws a {@link UserError} if the program fails or times out. */
    public String await(Cancellation cancellation, Duration timeout) {
        long startNanos = System.nanoTime();
        try {
            while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                cancellation.throwIfCancelled();
                if (System.nanoTime() - startNanos > timeout.toNanos()) {
                    throw new UserError(command.get(0) + " did not finish within " + timeout.toSeconds() + " s.");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("Interrupted.");
        }
        if (process.exitValue() != 0) {
            throw new UserError(
                    String.join(" ", command) + " failed:\n" + output.join().strip());
        }
        return output.join();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    private static String read(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Avoids the common pool, which has a single thread on two cores. Several tools run at the same time. */
    private static void runOnNewThread(Runnable reading) {
        Thread reader = new Thread(reading, "tool-output");
        reader.setDaemon(true);
        reader.start();
    }
}
