package io.trivet.client.impl.call;

import java.util.concurrent.ThreadLocalRandom;

/** Tracks how fast nodes answer. The client waits longer for a slow cluster, because retries would only add load. */
public final class ResponseTimes {
    public static final long MAX_BACKOFF_MILLIS = 1_000;

    private static final long FIRST_BACKOFF_MILLIS = 20;
    private static final int MAX_BACKOFF_DOUBLINGS = 10;
    private static final long ORIGIN = System.nanoTime();
    private static final long MIN_PATIENCE_MILLIS = 120;
    private static final long MAX_PATIENCE_MILLIS = 2_000;
    /** A false alarm is forgotten at this many milliseconds of patience per second. */
    private static final long FORGET_PER_SECOND = 200;

    private double averageMillis;
    private long falseAlarmMillis;
    private long falseAlarmAt;

    /** Returns a monotonic time in milliseconds, which is never negative. */
    public static long now() {
        return (System.nanoTime() - ORIGIN) / 1_000_000;
    }

    /** Returns a random pause that doubles with each failure. */
    public static long backoffMillis(int failures) {
        return backoffMillis(failures, MAX_BACKOFF_MILLIS);
    }

    static long backoffMillis(int failures, long maxMillis) {
        int doublings = Math.min(failures, MAX_BACKOFF_DOUBLINGS);
        long limit = Math.min(maxMillis, FIRST_BACKOFF_MILLIS << doublings);
        return ThreadLocalRandom.current().nextLong(limit / 2, limit);
    }

    /** The cap keeps the late responses of one resumed node from dominating the average. */
    void record(long millis) {
        averageMillis += (Math.min(millis, 2 * patienceMillis()) - averageMillis) / 32;
    }

    /**
     * Notes that a node has answered a probe after all. The average follows too slowly when a whole cluster is cold or
     * overloaded. Until then, every call would go to several nodes and multiply the load.
     */
    void recordProbe(long millis) {
        if (millis > patienceMillis() && millis <= MAX_PATIENCE_MILLIS) {
            falseAlarmMillis = Math.min(MAX_PATIENCE_MILLIS, 2 * millis);
            falseAlarmAt = now();
        }
    }

    /** Returns how long a silence is normal. */
    long patienceMillis() {
        long afterFalseAlarm = falseAlarmMillis - (now() - falseAlarmAt) * FORGET_PER_SECOND / 1_000;
        long wanted = Math.max(afterFalseAlarm, (long) (3 * averageMillis));
        return Math.clamp(wanted, MIN_PATIENCE_MILLIS, MAX_PATIENCE_MILLIS);
    }
}
