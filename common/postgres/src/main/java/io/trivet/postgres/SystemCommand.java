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

/** Runs an external command to completion and captures its output. */
record SystemCommand(List<String> words, Duration timeout) {
    /** Long enough to create a database on a slow disk. */
    static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(3);

    /** Shields a command from Ctrl-C and hangup, which a terminal sends to its whole process group. */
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

    /** Returns the output. On failure, throws a {@link PostgresException} whose message starts with the prefix. */
    String run(String errorPrefix) {
        return run(errorPrefix, InputStream.nullInputStream());
    }

    /** Runs a short, repeatable command that must also work during the cleanup after Ctrl-C. */
    String runIgnoringSignals(String errorPrefix) {
        SystemCommand shielded =
                IGNORE_SIGNALS.with(words.toArray(String[]::new)).withTimeout(timeout);
        try {
            return shielded.run(errorPrefix);
        } catch (PostgresException e) {
            // A second signal may have hit the shell before it had set its trap.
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

    /** Avoids the common pool. On two cores it has one thread, which may be waiting for this command. */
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
            throw new PostgresException(errorPrefix + ": timed out after " + timeout.toSeconds() + " s: " + words, e);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new PostgresException(errorPrefix + ": interrupted", e);
        } catch (ExecutionException e) {
            throw new PostgresException(errorPrefix + ": " + e.getCause(), e);
        }
    }

    Process start(String errorPrefix) {
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        // Ignore the user's PGDATA, PGPORT and so on. Force English, because error messages are matched by text.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        // PostgreSQL would tell systemd that the whole node is ready, or is stopping.
        builder.environment().remove("NOTIFY_SOCKET");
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
            // The process has stopped reading. Its exit code and output will explain why.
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
