package io.trivet.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.system.cluster.HostShell.Result;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs deploy/local commands as a user would.
 *
 * @param program the command line that precedes the arguments
 */
public record LocalCliDriver(List<String> program, Path data) {
    /** Longer than the timeouts of deploy/local itself. */
    private static final Duration TIMEOUT = Duration.ofSeconds(150);

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final String BUSY = "Another command is running";

    /** The tests prove the behaviour of production nodes, so they leave out the JVM options for development. */
    private static final HostShell SHELL = new HostShell(Map.of("LOCAL_JAVA_OPTS", ""), TIMEOUT);

    public LocalCliDriver {
        program = List.copyOf(program);
    }

    /** Applies to the workers up to the given number. */
    void setStorageThreads(int workers, int threads) {
        if (threads == 1) {
            return;
        }
        JsonObject settings = new JsonObject();
        for (int worker = 1; worker <= workers; worker++) {
            settings.put("w" + worker, JsonObject.of("STORAGE_THREADS", threads));
        }
        addSettings(data, settings);
    }

    /** Adds to the settings of the cluster in {@code data}, which need not exist yet. */
    public static void addSettings(Path data, JsonObject settings) {
        Path file = data.resolve("settings.json");
        try {
            JsonObject all = Files.exists(file) ? new JsonObject(Files.readString(file)) : new JsonObject();
            Files.setPosixFilePermissions(
                    Files.createDirectories(data), Files.getPosixFilePermissions(data.getParent()));
            Files.writeString(file, all.mergeIn(settings, true).encode());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails if the exit code is not 0. */
    void run(String... arguments) {
        assertSucceeded(tryRun(arguments), arguments);
    }

    static void assertSucceeded(Result result, String... arguments) {
        assertEquals(
                0, result.code(), () -> "deploy/local " + String.join(" ", arguments) + " failed:\n" + result.text());
    }

    /** Retries while another command holds the lock on the cluster. */
    Result tryRun(String... arguments) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--data", data.toString()));
        command.addAll(List.of(arguments));
        return TimedWait.poll(
                TIMEOUT,
                RETRY_DELAY,
                () -> SHELL.tryRun(command),
                result -> !result.text().contains(BUSY));
    }

    void retry(Duration limit, Runnable command) {
        Set<String> refusals = new LinkedHashSet<>();
        TimedWait.until("retrying a command", limit, () -> {
            try {
                command.run();
                return Optional.empty();
            } catch (AssertionError refused) {
                // The first refusal may explain the later ones.
                refusals.add(String.valueOf(refused.getMessage()));
                return Optional.of(String.join("\n", refusals));
            }
        });
    }
}
