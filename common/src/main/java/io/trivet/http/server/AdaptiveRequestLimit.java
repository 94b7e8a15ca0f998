package io.trivet.http.server;

import java.util.concurrent.TimeUnit;

/**
 * How many requests are worth taking on at once. More than a cluster can carry does not get done for being taken on:
 * all of it waits, in queues and for the processor, until nobody waits for the answers any more. So this begins with
 * some, goes down fast while most of what gets done takes long, and up when nearly all is fast and more is asked for.
 * All event loops share it.
 *
 * <p>When a disk stands still for a moment, all that waited for it is slow, and gets done in one window. Only what
 * takes long in two windows, one after the other, is too much.
 *
 * <p>Only what was done counts. What fails, because its partition has no quorum, says nothing of how much the others
 * can carry, and must not keep their requests out.
 */
public final class AdaptiveRequestLimit {
    /** Never fewer: at a few milliseconds each, these are thousands a second already. */
    static final int MIN_LIMIT = 32;

    /** A node that has just started is slow, and one that was idle does not know how fast it is. */
    static final int INITIAL_LIMIT = 256;

    /** Long enough to see what became of the last change, short beside the time that clients wait. */
    static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** So few say nothing: they may have waited for a takeover. */
    private static final int MIN_SAMPLES = 8;

    /** To take on more, so many must be fast for one that is slow. */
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

    /** @param slowMillis what takes longer is slow */
    public AdaptiveRequestLimit(int max, long slowMillis, long nowNanos) {
        this.min = Math.min(MIN_LIMIT, max);
        this.initial = Math.min(INITIAL_LIMIT, max);
        this.max = max;
        this.slowNanos = TimeUnit.MILLISECONDS.toNanos(slowMillis);
        this.limit = initial;
        this.windowStart = nowNanos;
    }

    /** What the limit is now, in nanoseconds of any one clock, with so many requests under way. */
    synchronized int limit(long nowNanos, int underWay) {
        long windows = (nowNanos - windowStart) / WINDOW_NANOS;
        if (windows > 0) {
            adjust((int) Math.min(windows, MAX_GROWTH_STEPS), underWay);
            windowStart = nowNanos;
            fastCount = 0;
            slowCount = 0;
        }
        return limit;
    }

    /** Something was done, and took so long. */
    synchronized void recordLatency(long nanos) {
        if (nanos > slowNanos) {
            slowCount++;
        } else {
            fastCount++;
        }
    }

    private void adjust(int windows, int underWay) {
        boolean isSlow = slowCount > fastCount && slowCount + fastCount >= MIN_SAMPLES;
        boolean isOverloaded = isSlow && wasSlow;
        wasSlow = isSlow;
        if (isOverloaded) {
            limit = Math.max(min, Math.min(limit, underWay) / 2);
            grow(windows - 1, initial);
        } else if (!isSlow && underWay <= limit / 2) {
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
