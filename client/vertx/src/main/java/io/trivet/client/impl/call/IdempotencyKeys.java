package io.trivet.client.impl.call;

import io.vertx.core.http.HttpHeaders;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Creates version 7 UUIDs with the cluster's time, so that a wrong clock on this machine does no harm. The UUIDs
 * increase, because a hot key rejects every UUID below those that it has forgotten.
 */
public final class IdempotencyKeys {
    /** The header {@code Date} has whole seconds, and the response takes time to arrive. */
    private static final long TOLERANCE_MILLIS = 3_000;

    private static final long RANDOM_BITS = (1L << 61) - 1;

    private SplittableRandom random;
    private long offsetMillis;
    private long lastMillis;
    private long high;
    private long low;

    /** @param leadMillis how far this one UUID is ahead of the cluster's time */
    UUID next(long leadMillis) {
        if (random == null) {
            // Seeding is slow, and a client that only reads does not need it.
            random = new SplittableRandom(new SecureRandom().nextLong());
        }
        long millis = System.currentTimeMillis() + offsetMillis;
        if (millis != lastMillis) {
            lastMillis = millis;
            high = millis << 16 | 0x7000 | random.nextInt(0x1000);
            low = Long.MIN_VALUE | random.nextLong() & RANDOM_BITS;
        }
        return new UUID(high + (leadMillis << 16), ++low);
    }

    /** Adopts the node's time if it clearly differs. */
    void synchronize(NodeResponse response) {
        dateOf(response).ifPresent(date -> {
            long offset = date - System.currentTimeMillis();
            if (Math.abs(offset - offsetMillis) > TOLERANCE_MILLIS) {
                offsetMillis = offset;
            }
        });
    }

    /**
     * Corrects the time after a rejection, and returns the lead that the rejected write needs. Other writes never get
     * ahead of the node's time. Otherwise one key's writer could make all keys of this client reject correct UUIDs.
     */
    public long onRejected(NodeResponse response, Problem problem) {
        if (!(problem.fields().getValue("newest_time_ms") instanceof Long newest)) {
            synchronize(response);
            return 0;
        }
        long now = System.currentTimeMillis();
        // On a hot key, even a delay within the tolerance is too much.
        dateOf(response).ifPresent(date -> offsetMillis = Math.max(offsetMillis, Math.min(newest, date) - now));
        return Math.max(0, newest + 1 - (now + offsetMillis));
    }

    private static Optional<Long> dateOf(NodeResponse response) {
        return NodeResponse.parseDate(response.headers().get(HttpHeaders.DATE)).map(Instant::toEpochMilli);
    }
}
