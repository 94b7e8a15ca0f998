package io.trivet.core.routing;

import java.util.Arrays;

/**
 * Adapts the timeout of an attempt to a multiple of the recent 99th-percentile latency, within bounds.
 *
 * <p>The upper bound rises with the median. If half of all responses are slow, the cluster is overloaded rather than
 * frozen, and failovers would only add load.
 */
final class AttemptTimeout {
    private static final int WINDOW = 256;
    /** Sorting after every response would be too expensive. */
    private static final int REFRESH_EVERY = 16;

    private static final int MEDIAN_FACTOR = 4;
    private static final long MAX_MILLIS_UNDER_LOAD = 2_000;

    private final GatewaySettings.Attempts settings;
    private final long[] latencies = new long[WINDOW];
    private int recorded;
    private long millis;

    AttemptTimeout(GatewaySettings.Attempts settings) {
        this.settings = settings;
        this.millis = settings.maxMillis();
    }

    void record(long latencyMillis) {
        latencies[recorded % WINDOW] = latencyMillis;
        recorded++;
        if (recorded == 2 * WINDOW) {
            recorded = WINDOW;
        }
        if (recorded % REFRESH_EVERY == 0) {
            refresh();
        }
    }

    long millis(boolean failover) {
        return failover ? millis + settings.failoverExtraMillis() : millis;
    }

    /**
     * Leaves half of an operation's time for a failover. Otherwise operations with short timeouts would all wait for a
     * dead leader.
     */
    long millisWithin(long operationMillis, boolean failover) {
        return failover ? millis(true) : Math.min(millis, Math.max(settings.minMillis(), operationMillis / 2));
    }

    private void refresh() {
        long[] sorted = Arrays.copyOf(latencies, Math.min(recorded, WINDOW));
        Arrays.sort(sorted);
        long p99 = sorted[(sorted.length * 99 + 99) / 100 - 1];
        long upperBound = Math.max(
                settings.maxMillis(), Math.min(MAX_MILLIS_UNDER_LOAD, MEDIAN_FACTOR * sorted[sorted.length / 2]));
        long wanted = Math.min(p99, upperBound) * settings.factor();
        millis = Math.max(settings.minMillis(), Math.min(upperBound, wanted));
    }
}
