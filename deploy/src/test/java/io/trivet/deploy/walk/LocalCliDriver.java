package io.trivet.deploy.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.deploy.walk.HostShell.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Commands of deploy/local, as anybody would type them.
 *
 * @param program what is to be typed first
 */
record LocalCliDriver(List<String> program, Path data) {
    /** Longer than what deploy/local itself waits for. */
    private static final Duration TIMEOUT = Duration.ofSeconds(150);

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final String BUSY = "Another command is running";
    private static final HostShell SHELL = new HostShell(Map.of(), TIMEOUT);

    LocalCliDriver {
        program = List.copyOf(program);
    }

    /** It has to succeed. */
    void run(String... arguments) {
        assertSucceeded(tryRun(arguments), arguments);
    }

    static void assertSucceeded(Result result, String... arguments) {
        assertEquals(
                0, result.code(), () -> "deploy/local " + String.join(" ", arguments) + " said:\n" + result.text());
    }

    /** While another command is at work it is typed again. */
    Result tryRun(String... arguments) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--data", data.toString()));
        command.addAll(List.of(arguments));
        long startNanos = System.nanoTime();
        Result result = SHELL.tryRun(command);
        while (result.text().contains(BUSY) && System.nanoTime() - startNanos < TIMEOUT.toNanos()) {
            Waits.sleep(RETRY_DELAY);
            result = SHELL.tryRun(command);
        }
        return result;
    }

    /** What is refused or fails is tried again. */
    void retry(Duration limit, Runnable command) {
        Waits.until("a command that is carried out", limit, () -> {
            try {
                command.run();
                return Optional.empty();
            } catch (AssertionError refused) {
                return Optional.of(String.valueOf(refused.getMessage()));
            }
        });
    }
}
