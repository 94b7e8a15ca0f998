package io.trivet.core.routing;

import java.util.function.LongSupplier;

/** Spaces out the retries of one operation: a few immediate retries, then exponentially growing pauses. */
final class Backoff {
    private final GatewaySettings.Pauses settings;
    private final LongSupplier random;
    private int retries;
    private long pauseMillis;

    Backoff(GatewaySettings.Pauses settings, LongSupplier random) {
        this.settings = settings;
        this.random = random;
        reset();
    }

    void reset() {
        retries = 0;
        pauseMillis = settings.minMillis();
    }

    /** Counts a retry and returns the delay before it. */
    long nextRetryDelayMillis() {
        retries++;
        return isLooping() ? nextPauseMillis() : 0;
    }

    /** Returns 50 to 100 % of the current pause, so that operations rejected together do not retry together. */
    long nextPauseMillis() {
        long half = (pauseMillis + 1) / 2;
        long wait = half + Math.floorMod(random.getAsLong(), pauseMillis - half + 1);
        pauseMillis = Math.min(2 * pauseMillis, settings.maxMillis());
        return wait;
    }

    /** Whether so many attempts in a row were rejected that the workers seem to redirect to each other. */
    boolean isLooping() {
        return retries > settings.immediateRetries();
    }
}
