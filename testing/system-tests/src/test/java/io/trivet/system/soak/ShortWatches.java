package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyEvent;
import io.trivet.api.WriteOptions;
import io.trivet.client.KeyWatch;
import io.trivet.client.TrivetClient;
import io.trivet.system.support.RepeatedCalls;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Opens one watch after another, and checks that each reports a write. Every write creates a key that expires. */
final class ShortWatches {
    private static final String PREFIX = "watched/";
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final double MAX_SKIPPED_SHARE = 0.1;

    /** Outlasts the longest fault. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final TrivetClient client;
    private final AtomicLong skipped = new AtomicLong();
    private final RepeatedCalls calls;

    ShortWatches(TrivetClient client) {
        this.client = client;
        calls = new RepeatedCalls("watcher", PAUSE, this::watchOneWrite);
    }

    private void watchOneWrite() {
        String key = PREFIX + UUID.randomUUID();
        CompletableFuture<Void> reported = new CompletableFuture<>();
        KeyWatch watch = client.watch(key).await();
        try {
            watch.exceptionHandler(reported::completeExceptionally).handler(event -> {
                // During a fault, a watch may skip to the expiry, or ask for a new list.
                if (event.isChange() || event.type() == KeyEvent.Type.RESET) {
                    if (!reported.isDone() && event.type() != KeyEvent.Type.PUT) {
                        skipped.incrementAndGet();
                    }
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
        long watches = calls.stop(Duration.ofMinutes(4));
        String summary = "%,d watches, %d without the put".formatted(watches, skipped.get());
        assertTrue(skipped.get() < watches * MAX_SKIPPED_SHARE, summary);
        long left = TimedWait.poll(
                TIMEOUT, Duration.ofSeconds(1), () -> client.count(PREFIX).await(), keys -> keys == 0);
        assertTrue(left == 0, left + " keys have not expired.");
        return summary;
    }
}
