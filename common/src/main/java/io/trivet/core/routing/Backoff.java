package io.trivet.core.routing;

import java.util.function.LongSupplier;

/** Keeps one operation from being sent in circles: a few times at once, then after ever longer pauses. */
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

    /** An attempt time has gone by: that was pause enough. */
    void reset() {
        retries = 0;
        pauseMillis = settings.minMillis();
    }

    /** The operation was turned away: how long to wait before it is sent on. */
    long nextRetryDelayMillis() {
        retries++;
        return isLooping() ? nextPauseMillis() : 0;
    }

    /** Between half and all of a pause, so that those turned away together do not come back together. */
    long nextPauseMillis() {
        long half = (pauseMillis + 1) / 2;
        long wait = half + Math.floorMod(random.getAsLong(), pauseMillis - half + 1);
        pauseMillis = Math.min(2 * pauseMillis, settings.maxMillis());
        return wait;
    }

    /** Turned away so often in a row that those who were asked seem to point at one another. */
    boolean isLooping() {
        return retries > settings.immediateRetries();
    }
}
