package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.data.OperationId;
import java.util.function.LongSupplier;

/**
 * Makes operation ids, each above the one before. It does not run behind a time that it was told: on a key that is
 * written by faster clocks, ids that lag would be taken for forgotten ones and refused. But only up to a bound: leaders
 * refuse ids of more than an hour ahead, and one key with such an id must not be the measure of all others.
 */
final class OperationIdClock {
    private static final long LOW_BITS = (1L << 62) - 1;
    private static final long STEP_BITS = (1L << 32) - 1;

    private static final long MAX_AHEAD_MILLIS = 1_200_000;

    private final Scheduler scheduler;
    private final LongSupplier random;
    private long observedTime;
    private OperationId last = OperationId.NONE;

    OperationIdClock(Scheduler scheduler, LongSupplier random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    long time() {
        long now = scheduler.wallClockMillis();
        return Math.max(now, Math.min(observedTime, now + MAX_AHEAD_MILLIS));
    }

    void observe(long idTime) {
        observedTime = Math.max(observedTime, idTime);
    }

    /** Above all that were made here, unless the clock has been set back by so much that those lie ahead. */
    OperationId next() {
        OperationId fresh = OperationId.of(time(), random.getAsLong(), random.getAsLong());
        boolean setBack = last.timeMillis() > fresh.timeMillis() + MAX_AHEAD_MILLIS;
        last = setBack || fresh.timeMillis() > last.timeMillis() ? fresh : stepAbove(last);
        return last;
    }

    /** Above this id too, which may lie far ahead: that concerns its key alone. */
    OperationId nextAbove(OperationId other) {
        observe(other.timeMillis() + 1);
        OperationId next = next();
        return next.isAbove(other) ? next : stepAbove(other);
    }

    /** Within a millisecond ids go up by random steps, so that the clock need not run ahead to keep them in order. */
    private OperationId stepAbove(OperationId below) {
        long low = (below.low() & LOW_BITS) + 1 + (random.getAsLong() & STEP_BITS);
        return low <= LOW_BITS
                ? OperationId.of(below.timeMillis(), below.high(), low)
                : OperationId.of(below.timeMillis() + 1, random.getAsLong(), random.getAsLong());
    }
}
