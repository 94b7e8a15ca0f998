package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.data.OperationId;
import java.util.function.LongSupplier;

/**
 * Creates increasing ids for operations whose client sent no idempotency key.
 *
 * <p>The clock catches up with id times seen in responses. Otherwise its ids would be rejected as too old on keys that
 * nodes with faster clocks write. It runs at most 20 minutes ahead, because leaders reject ids more than an hour ahead.
 * One key with such an id must not break writes to all other keys.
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

    /** Returns an id above all earlier ones, unless the wall clock was set back by more than the maximum lead. */
    OperationId next() {
        OperationId fresh = OperationId.of(time(), random.getAsLong(), random.getAsLong());
        boolean setBack = last.timeMillis() > fresh.timeMillis() + MAX_AHEAD_MILLIS;
        last = setBack || fresh.timeMillis() > last.timeMillis() ? fresh : stepAbove(last);
        return last;
    }

    /** Returns an id above {@code other}, even if that lies further ahead than the clock may follow. */
    OperationId nextAbove(OperationId other) {
        observe(other.timeMillis() + 1);
        OperationId next = next();
        return next.isAbove(other) ? next : stepAbove(other);
    }

    /** Within one millisecond, ids grow by random steps, so they stay ordered without advancing the time. */
    private OperationId stepAbove(OperationId below) {
        long low = (below.low() & LOW_BITS) + 1 + (random.getAsLong() & STEP_BITS);
        return low <= LOW_BITS
                ? OperationId.of(below.timeMillis(), below.high(), low)
                : OperationId.of(below.timeMillis() + 1, random.getAsLong(), random.getAsLong());
    }
}
