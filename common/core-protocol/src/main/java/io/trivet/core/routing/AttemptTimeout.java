package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import java.util.Arrays;

/**
 * Adapts the timeout of an attempt to a multiple of the recent 99th-percentile latency, within bounds.
 *
 * <p>The upper bound rises with the median. If half of all responses are slow, the cluster is overloaded rather than
 * frozen, and failovers would only add load. That holds only for a moment: the slow responses of a cluster that has
 * just started must not delay its first failover.
 */
final class AttemptTimeout {
    private static final int WINDOW = 256;
    /** Sorting after every response would be too expensive. */
    private static final int REFRESH_EVERY = 16;

    private static final int MEDIAN_FACTOR = 4;
    private static final long MAX_MILLIS_UNDER_LOAD = 2_000;

    private static final long RECENT_MILLIS = 3_000;

    /** The first timeouts of a frozen worker must not pass for a slow cluster. */
    private static final int MIN_RECENT = 8;

    private final Scheduler scheduler;
    private final GatewaySettings.Attempts settings;
    private final long[] latencies = new long[WINDOW];
    private final long[] recordedAt = new long[WINDOW];
    private int recorded;
    private long slowUntil;
    private long millis;

    AttemptTimeout(GatewaySettings.Attempts settings, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.settings = settings;
        this.millis = settings.maxMillis();
    }

    void record(long latencyMillis) {
        latencies[recorded % WINDOW] = latencyMillis;
        recordedAt[recorded % WINDOW] = scheduler.nowMillis();
        recorded++;
        if (recorded == 2 * WINDOW) {
            recorded = WINDOW;
        }
        if (recorded % REFRESH_EVERY == 0) {
            refresh();
        }
    }

    long millis(boolean failover) {
        if (millis > settings.maxMillis() && scheduler.nowMillis() > slowUntil) {
            refresh();
        }
        return failover ? millis + settings.failoverExtraMillis() : millis;
    }

    /**
     * Leaves half of an operation's time for a failover. Otherwise operations with short timeouts would all wait for a
     * dead leader.
     */
    long millisWithin(long operationMillis, boolean failover) {
        return failover ? millis(true) : Math.min(millis(false), Math.max(settings.minMillis(), operationMillis / 2));
    }

    private void refresh() {
        long[] sorted = Arrays.copyOf(latencies, Math.min(recorded, WINDOW));
        Arrays.sort(sorted);
        long p99 = sorted[Math.ceilDiv(sorted.length * 99, 100) - 1];
        millis = Math.max(settings.minMillis(), Math.min(p99, Integer.MAX_VALUE) * settings.factor());
        if (millis > settings.maxMillis()) {
            long underLoad = Math.min(MAX_MILLIS_UNDER_LOAD, MEDIAN_FACTOR * recentMedian());
            millis = Math.min(millis, Math.max(settings.maxMillis(), underLoad));
            slowUntil = scheduler.nowMillis() + RECENT_MILLIS / 2;
        }
    }

    private long recentMedian() {
        long now = scheduler.nowMillis();
        long[] recent = new long[WINDOW];
        int count = 0;
        for (int i = 0; i < Math.min(recorded, WINDOW); i++) {
            if (now - recordedAt[i] <= RECENT_MILLIS) {
                recent[count++] = latencies[i];
            }
        }
        Arrays.sort(recent, 0, count);
        return count < MIN_RECENT ? 0 : recent[count / 2];
    }
}
