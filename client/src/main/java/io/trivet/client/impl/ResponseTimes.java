package io.trivet.client.impl;

import java.util.concurrent.ThreadLocalRandom;

/** Tracks how fast nodes answer. The client waits longer for a slow cluster, because retries would only add load. */
final class ResponseTimes {
    private static final long ORIGIN = System.nanoTime();
    private static final long MIN_PATIENCE_MILLIS = 120;
    private static final long MAX_PATIENCE_MILLIS = 2_000;
    private static final long MAX_BACKOFF_MILLIS = 1_000;
    private double averageMillis;

    /** Returns a monotonic time in milliseconds, which is never negative. */
    static long now() {
        return (System.nanoTime() - ORIGIN) / 1_000_000;
    }

    /** Returns a random pause that doubles with each failure. */
    static long backoffMillis(int failures) {
        long limit = Math.min(MAX_BACKOFF_MILLIS, 20L << Math.min(failures, 10));
        return ThreadLocalRandom.current().nextLong(limit / 2, limit);
    }

    /** The cap keeps the late responses of one resumed node from dominating the average. */
    void record(long millis) {
        averageMillis += (Math.min(millis, 2 * patienceMillis()) - averageMillis) / 32;
    }

    /** Returns how long a silence is normal. */
    long patienceMillis() {
        return Math.max(MIN_PATIENCE_MILLIS, Math.min(MAX_PATIENCE_MILLIS, (long) (3 * averageMillis)));
    }
}
