package io.trivet.transport.cluster;

import java.time.Duration;

/**
 * When a stay in the cluster counts as over, and how long its parts may take. All times are in milliseconds.
 * Where a process frozen for long must not be taken for one that is deaf or stuck, only time in which it ran counts.
 *
 * @param freezeMillis a process that stood still for longer was, or will be, evicted by the others
 * @param silenceMillis without a word from any other member for so long, something is wrong here
 * @param missingNodeMillis how long one member may be there unheard, while a frozen one would have been evicted
 * @param graceMillis how long a new session is given before it counts as deaf
 * @param pingIntervalMillis between two of the link's own questions to some other member
 * @param joinStepMillis how long one step of joining or leaving may take
 * @param rejoinMillis joining that has not succeeded by then will not
 */
record ClusterTimeouts(
        long freezeMillis,
        long silenceMillis,
        long missingNodeMillis,
        long graceMillis,
        long pingIntervalMillis,
        long joinStepMillis,
        long rejoinMillis) {
    private static final long FREEZE_MARGIN_MILLIS = 1_500;

    /** By then a frozen member has been evicted: until then it is no fault of this session that it is not heard. */
    private static final long EVICTION_MARGIN_MILLIS = 10_000;

    private static final long MIN_SILENCE_MILLIS = 25_000;

    /** The others evict after this; whoever stood still a little shorter cannot be sure that they did not. */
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
