package io.trivet.postgres;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A command of the operating system, run to its end. What it says is kept, for the sentence in case it fails. */
record SystemCommand(List<String> words, Duration timeout) {
    /** Nothing we run takes long but the first start on a slow disk; what does otherwise says so by {@link #withTimeout}. */
    static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(3);

    /** In front of what neither Ctrl-C nor the end of the terminal may end: both go to all that was started from it. */
    private static final SystemCommand IGNORE_SIGNALS = of("sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh");

    static SystemCommand of(String... words) {
        return new SystemCommand(List.of(words), DEFAULT_TIMEOUT);
    }

    SystemCommand with(String... more) {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of(more));
        return new SystemCommand(List.copyOf(all), timeout);
    }

    SystemCommand withTimeout(Duration other) {
        return new SystemCommand(words, other);
    }

    /** What it wrote; its failure begins with the words given here. */
    String run(String errorPrefix) {
        return run(errorPrefix, InputStream.nullInputStream());
    }

    /** The same for something short that has to be done also while Ctrl-C, or the end of the terminal, ends us. */
    String runIgnoringSignals(String errorPrefix) {
        SystemCommand shielded =
                IGNORE_SIGNALS.with(words.toArray(String[]::new)).withTimeout(timeout);
        try {
            return shielded.run(errorPrefix);
        } catch (PostgresException e) {
            // Either may come more than once, and hit it in the moment before it is deaf.
            return shielded.run(errorPrefix);
        }
    }

    String run(String errorPrefix, InputStream input) {
        Process process = start(errorPrefix);
        CompletableFuture<String> output =
                CompletableFuture.supplyAsync(() -> readOutput(process), SystemCommand::runOnNewThread);
        writeInput(process, input);
        String text = awaitOutput(process, output, errorPrefix);
        if (process.exitValue() != 0) {
            throw PostgresException.of(errorPrefix, text);
        }
        return text;
    }

    /** Not on the pool that all share: on two cores that is one thread, which may be waiting for this very command. */
    private static void runOnNewThread(Runnable reading) {
        Thread reader = new Thread(reading, "command-output");
        reader.setDaemon(true);
        reader.start();
    }

    private String awaitOutput(Process process, CompletableFuture<String> output, String errorPrefix) {
        try {
            String text = output.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            process.waitFor();
            return text;
        } catch (TimeoutException e) {
            process.destroyForcibly();
            throw new PostgresException(
                    errorPrefix + ": it did not end within " + timeout.toSeconds() + " s: " + words, e);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new PostgresException(errorPrefix + ": interrupted", e);
        } catch (ExecutionException e) {
            throw new PostgresException(errorPrefix + ": " + e.getCause(), e);
        }
    }

    private Process start(String errorPrefix) {
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        // Somebody's PGDATA or PGPORT is not about our servers, and messages are read as they are in English.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().put("LC_ALL", "C");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new PostgresException(errorPrefix + ": " + e.getMessage(), e);
        }
    }

    private static void writeInput(Process process, InputStream input) {
        try (OutputStream stdin = process.getOutputStream()) {
            input.transferTo(stdin);
        } catch (IOException ended) {
            // It did not read to the end: its exit code and its output say why.
            process.onExit();
        }
    }

    private static String readOutput(Process process) {
        try (InputStream stdout = process.getInputStream()) {
            return new String(stdout.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
