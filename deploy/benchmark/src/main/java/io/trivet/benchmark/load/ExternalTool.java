package io.trivet.benchmark.load;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A program that runs beside us and says something at its end. It ends early when this whole command is to end. */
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
        // What it says is read as it is in English, and somebody's PGHOST or ETCD_NAME is not about our servers.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG") || name.startsWith("ETCD"));
        builder.environment().put("LC_ALL", "C");
        try {
            return new ExternalTool(command, builder.start());
        } catch (IOException e) {
            throw UserError.usage(command.get(0) + " cannot be run (" + e.getMessage() + ").");
        }
    }

    public static String run(Cancellation cancellation, Duration timeout, List<String> command) {
        try (ExternalTool tool = start(command)) {
            return tool.await(cancellation, timeout);
        }
    }

    /** What it says first, however it ends; such as its version. */
    public static String firstLine(List<String> command) {
        try (ExternalTool tool = start(command)) {
            return tool.output.join().lines().findFirst().orElse("");
        }
    }

    /** What it said, once it has ended well. */
    public String await(Cancellation cancellation, Duration timeout) {
        long startNanos = System.nanoTime();
        try {
            while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                cancellation.throwIfCancelled();
                if (System.nanoTime() - startNanos > timeout.toNanos()) {
                    throw new UserError(command.get(0) + " did not end within " + timeout.toSeconds() + " s.");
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

    /** Not on the pool that all share: on two cores that is one thread, and several tools run at a time. */
    private static void runOnNewThread(Runnable reading) {
        Thread reader = new Thread(reading, "tool-output");
        reader.setDaemon(true);
        reader.start();
    }
}
