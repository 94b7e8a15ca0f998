package io.trivet.transport.cluster;

import java.time.Duration;

/**
 * The timeouts that decide when a session is replaced. Health checks and the rejoin timeout count only time in which
 * the process ran, so a freeze does not trigger them.
 *
 * @param freezeMillis a longer freeze ends the session, because the other nodes may have evicted this one
 * @param silenceMillis the session ends after this time without any message, or without any answer to its pings
 * @param missingNodeMillis the session subscribes again after this time without a heartbeat from one Hazelcast member
 * @param graceMillis how long a new session is exempt from the silence timeout
 * @param joinStepMillis the limit for starting Vert.x, and again for registering the addresses
 * @param rejoinMillis a node that is out of the cluster for this long should be restarted
 */
record ClusterTimeouts(
        long freezeMillis,
        long silenceMillis,
        long missingNodeMillis,
        long graceMillis,
        long pingIntervalMillis,
        long joinStepMillis,
        long rejoinMillis) {
    /** A freeze slightly shorter than {@code EVICT_AFTER} may already have caused an eviction. */
    private static final long FREEZE_MARGIN_MILLIS = 1_500;

    /**
     * The extra time until a frozen node is surely evicted. Before that, its silence says nothing about this session.
     */
    private static final long EVICTION_MARGIN_MILLIS = 10_000;

    private static final long MIN_SILENCE_MILLIS = 25_000;

    static ClusterTimeouts forEviction(Duration evictAfter) {
        long evicted = evictAfter.toMillis() + EVICTION_MARGIN_MILLIS;
        return new ClusterTimeouts(
                evictAfter.toMillis() - FREEZE_MARGIN_MILLIS,
                Math.max(MIN_SILENCE_MILLIS, evicted),
                evicted,
                30_000,
                5_000,
                30_000,
                60_000);
    }
}
