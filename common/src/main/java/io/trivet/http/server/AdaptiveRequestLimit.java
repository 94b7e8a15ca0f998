package io.trivet.http.server;

import java.util.concurrent.TimeUnit;

/**
 * Adapts the limit on concurrent requests to the observed latency. Requests beyond the cluster's capacity would only
 * queue until they time out. All event loops share one instance.
 *
 * <p>The limit grows while it is in use and almost all operations are fast. It halves if most operations are slow in
 * two consecutive windows. One slow window is not enough, because a short disk stall also causes one.
 *
 * <p>Only served operations count. Timeouts on a partition without a quorum must not throttle the other partitions.
 */
final class AdaptiveRequestLimit {
    /** At a few milliseconds per request, this still allows thousands of requests per second. */
    static final int MIN_LIMIT = 32;

    /** Starts low, because a new node is slow and an idle node has no measurements. */
    static final int INITIAL_LIMIT = 256;

    /** Long enough to show the effect of the last adjustment, and much shorter than a client's timeout. */
    static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Fewer slow operations prove nothing: they may have waited for a failover. */
    private static final int MIN_SAMPLES = 8;

    private static final int FAST_PER_SLOW_TO_GROW = 10;

    private static final int MAX_GROWTH_STEPS = 40;

    private final int min;
    private final int initial;
    private final int max;
    private final long slowNanos;
    private int limit;
    private int fastCount;
    private int slowCount;
    private boolean wasSlow;
    private long windowStart;

    AdaptiveRequestLimit(int max, long slowMillis, long nowNanos) {
        this.min = Math.min(MIN_LIMIT, max);
        this.initial = Math.min(INITIAL_LIMIT, max);
        this.max = max;
        this.slowNanos = TimeUnit.MILLISECONDS.toNanos(slowMillis);
        this.limit = initial;
        this.windowStart = nowNanos;
    }

    /** Returns the limit, after adjusting it if a window has ended. */
    synchronized int limit(long nowNanos, int inFlight) {
        long windows = (nowNanos - windowStart) / WINDOW_NANOS;
        if (windows > 0) {
            adjust((int) Math.min(windows, MAX_GROWTH_STEPS), inFlight);
            windowStart = nowNanos;
            fastCount = 0;
            slowCount = 0;
        }
        return limit;
    }

    synchronized void recordLatency(long nanos) {
        if (nanos > slowNanos) {
            slowCount++;
        } else {
            fastCount++;
        }
    }

    private void adjust(int windows, int inFlight) {
        boolean isSlow = slowCount > fastCount && slowCount + fastCount >= MIN_SAMPLES;
        boolean isOverloaded = isSlow && wasSlow;
        wasSlow = isSlow;
        if (isOverloaded) {
            limit = Math.max(min, Math.min(limit, inFlight) / 2);
            grow(windows - 1, initial);
        } else if (!isSlow && inFlight <= limit / 2) {
            grow(windows, initial);
        } else if (fastCount > FAST_PER_SLOW_TO_GROW * slowCount) {
            grow(1, max);
        }
    }

    private void grow(int times, int ceiling) {
        for (int i = 0; i < times && limit < ceiling; i++) {
            limit = Math.min(ceiling, limit + limit / 2);
        }
    }
}
