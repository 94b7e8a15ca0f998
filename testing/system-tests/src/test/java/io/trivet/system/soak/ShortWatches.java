package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyEvent;
import io.trivet.api.WriteOptions;
import io.trivet.client.KeyWatch;
import io.trivet.client.TrivetClient;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Opens one watch after another, and checks that each reports a write. Every write creates a key that expires. */
final class ShortWatches {
    private static final String PREFIX = "watched/";
    private static final Duration TTL = Duration.ofSeconds(5);

    /** Outlasts the longest fault. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final TrivetClient client;
    private final RepeatedCalls calls;

    ShortWatches(TrivetClient client) {
        this.client = client;
        calls = new RepeatedCalls("watcher", this::watchOneWrite);
    }

    private void watchOneWrite() {
        String key = PREFIX + UUID.randomUUID();
        CompletableFuture<Void> reported = new CompletableFuture<>();
        KeyWatch watch = client.watch(key).await();
        try {
            watch.exceptionHandler(reported::completeExceptionally).handler(event -> {
                // After a reset, a watch need not report a key that has expired meanwhile.
                if (event.isChange() || event.type() == KeyEvent.Type.RESET) {
                    reported.complete(null);
                }
            });
            client.put(key, "soon gone", new WriteOptions().setTtl(TTL)).await();
            TimedWait.join(TIMEOUT, reported);
        } finally {
            watch.close();
        }
    }

    /** Stops watching, waits until all keys have expired, and returns a summary. */
    String stopAndVerify() {
        long watches = calls.stop();
        assertTrue(watches > 0, "No watch has succeeded.");
        long left = TimedWait.poll(
                TIMEOUT, Duration.ofSeconds(1), () -> client.count(PREFIX).await(), keys -> keys == 0);
        assertTrue(left == 0, left + " keys have not expired.");
        return "%,d watches".formatted(watches);
    }
}
