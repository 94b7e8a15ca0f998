package io.trivet.http.server;

import io.trivet.core.routing.GatewaySettings;

/**
 * Decides how many requests of one event loop the cluster works on at a time. More would only wait inside the cluster,
 * where gateways take them for lost and send them again. They wait in the {@link RequestQueue} instead.
 *
 * <p>The limit grows while it is in use and almost all operations are fast. It halves if most operations are slow in
 * two consecutive windows. One slow window is not enough, because a short disk stall also causes one.
 *
 * <p>A delay that remains at the lowest limit does not come from this node's load, but from distance or slow disks. So
 * such a delay does not count as slow.
 */
public final class AdaptiveRequestLimit {
    /** At a few milliseconds per request, this still allows thousands of requests per second. */
    static final int MIN_LIMIT = 32;

    /** Starts low, because a new node is slow and an idle node has no measurements. */
    static final int INITIAL_LIMIT = 256;

    /** Long enough to show the effect of the last adjustment, and much shorter than a client's timeout. */
    static final long WINDOW_MILLIS = 250;

    /** After this time at the latest, a gateway sends an operation again. */
    static final long SLOW_MILLIS = GatewaySettings.Attempts.DEFAULTS.maxMillis();

    /** Fewer slow operations prove nothing: they may have waited for a failover. */
    private static final int MIN_SAMPLES = 8;

    private static final int FAST_PER_SLOW_TO_GROW = 10;
    private static final int MAX_GROWTH_STEPS = 40;

    private final int min;
    private final int initial;
    private final int max;
    private int limit;
    private long unavoidableMillis;
    private long averageMillis;
    private boolean wasSlow;

    private long windowStart;
    private int fastCount;
    private int slowCount;
    private long totalMillis;
    private long fastestMillis = Long.MAX_VALUE;

    /** @param loops the number of event loops that divide the node's limits among them */
    public AdaptiveRequestLimit(int nodeMax, int loops, long nowMillis) {
        this.max = Math.max(1, nodeMax / loops);
        this.min = Math.min(Math.max(MIN_SAMPLES, MIN_LIMIT / loops), max);
        this.initial = Math.min(Math.max(min, INITIAL_LIMIT / loops), max);
        this.limit = initial;
        this.windowStart = nowMillis;
    }

    int current() {
        return limit;
    }

    int max() {
        return max;
    }

    /** The average latency of the last window in which operations were served. */
    long averageMillis() {
        return averageMillis;
    }

    /** Returns the limit, after adjusting it if a window has ended. */
    int update(long nowMillis, int running) {
        long windows = (nowMillis - windowStart) / WINDOW_MILLIS;
        if (windows > 0) {
            adjust((int) Math.min(windows, MAX_GROWTH_STEPS), running);
            windowStart = nowMillis;
            fastCount = 0;
            slowCount = 0;
            totalMillis = 0;
            fastestMillis = Long.MAX_VALUE;
        }
        return limit;
    }

    /** Record only served operations. Timeouts on a partition without a quorum must not throttle the others. */
    public void recordLatency(long millis) {
        totalMillis += millis;
        fastestMillis = Math.min(fastestMillis, millis);
        // An operation needs one round trip at best, and two if its leader is far away too.
        if (millis > SLOW_MILLIS + 2 * unavoidableMillis) {
            slowCount++;
        } else {
            fastCount++;
        }
    }

    private void adjust(int windows, int running) {
        int samples = slowCount + fastCount;
        if (samples > 0) {
            averageMillis = totalMillis / samples;
            unavoidableMillis = running <= min ? fastestMillis : Math.min(unavoidableMillis, fastestMillis);
        }
        boolean isSlow = slowCount > fastCount && samples >= MIN_SAMPLES;
        boolean isOverloaded = isSlow && wasSlow;
        wasSlow = isSlow;
        if (isOverloaded) {
            limit = Math.max(min, Math.min(limit, running) / 2);
            grow(windows - 1, initial);
        } else if (!isSlow && running <= limit / 2) {
            grow(windows, initial);
        } else if (fastCount > FAST_PER_SLOW_TO_GROW * slowCount) {
            grow(1, max);
        }
    }

    private void grow(int times, int ceiling) {
        for (int i = 0; i < times && limit < ceiling; i++) {
            limit = Math.min(ceiling, limit + Math.max(1, limit / 2));
        }
    }
}
