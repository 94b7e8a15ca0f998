package io.trivet.junit5;

import io.trivet.postgres.TestKitCodec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends commands to the {@code TestKitServer} process that runs a cluster. That process ends with this JVM. */
final class ClusterProcess implements AutoCloseable {
    private static final String REPLY_PREFIX = "reply ";
    private static final int MAX_OUTPUT_CHARS = 8_000;
    private static final long EXIT_TIMEOUT_SECONDS = 120;

    /** The process has shorter limits of its own, and can explain them better. */
    private static final long REPLY_TIMEOUT_MINUTES = 10;

    private final Process process;

    private final CompletableFuture<Map<String, String>> ended = new CompletableFuture<>();
    private volatile CompletableFuture<Map<String, String>> reply = new CompletableFuture<>();

    ClusterProcess(ProcessBuilder command) throws IOException {
        process = command.start();
        // The process would clean up anyway, but a build should not end before that.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Thread reader = new Thread(this::readOutput, "trivet-test-kit");
        reader.setDaemon(true);
        reader.start();
    }

    /** Returns the command's result. An interrupt does not end the wait, so a reply never reaches the next command. */
    synchronized Map<String, String> call(String activity, Map<String, String> command) {

        reply = new CompletableFuture<>();
        PrintStream input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        // If this write fails, the process has ended, and its output tells why.
        input.println(TestKitCodec.encode(command));
        Map<String, String> answer = reply.applyToEither(ended, first -> first)
                .completeOnTimeout(null, REPLY_TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .join();
        if (answer == null) {
            close();
            answer = Map.of("error", "The cluster was stopped, because it did not respond.");
        }
        if (answer.containsKey("error")) {
            throw new IllegalStateException("Cannot " + activity + ". " + answer.get("error"));
        }
        return answer;
    }

    private void readOutput() {
        StringBuilder other = new StringBuilder();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(REPLY_PREFIX)) {
                    reply.complete(TestKitCodec.decode(line.substring(REPLY_PREFIX.length())));
                } else if (other.length() < MAX_OUTPUT_CHARS) {
                    other.append('\n').append(line);
                }
            }
        } catch (IOException e) {
            other.append('\n').append(e);
        } finally {
            ended.complete(Map.of("error", "The cluster is closed or has crashed. Its output was:" + other));
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException brokenPipe) {
            process.destroy();
        }
        process.onExit()
                .completeOnTimeout(process, EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        if (process.isAlive()) {
            throw new IllegalStateException("The Trivet cluster did not stop within " + EXIT_TIMEOUT_SECONDS
                    + " s. Stop the process " + process.pid() + " and its descendants.");
        }
    }
}
