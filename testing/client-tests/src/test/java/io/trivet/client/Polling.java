package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.tools.Cancellation;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for conditions that no future reports. */
public final class Polling {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofMillis(10);

    private Polling() {}

    public static void awaitTrue(BooleanSupplier condition) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "The condition did not become true.");
            Cancellation.sleepUncancellably(INTERVAL);
        }
    }
}
