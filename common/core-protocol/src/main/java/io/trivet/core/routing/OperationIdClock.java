package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Creates ids for operations whose client sent no idempotency key.
 *
 * <p>A key rejects ids as too old if another writer has a faster clock. So the ids for that key catch up with the
 * key's newest id. The ids for all other keys stay with the wall clock. Otherwise a user could write its own key with
 * an id from the future, and other users' keys would then reject their correct idempotency keys.
 */
final class OperationIdClock {
    /** A key that is forgotten costs at most one rejected attempt. */
    static final int MAX_KEYS_AHEAD = 1_000;

    private static final long LOW_BITS = (1L << 62) - 1;
    private static final long STEP_BITS = (1L << 32) - 1;

    /** A client's lead counts from at most this far ahead, so that a client cannot push a key further and further. */
    private static final long MAX_PUSH_MILLIS = 1_200_000;

    /** The clock of the gateway that has admitted an id may be ahead of this one. */
    private static final long SKEW_MILLIS = 2_000;

    /** Ids keep rising if the wall clock is set back by this much. After a larger step, they follow that clock. */
    private static final long MAX_SETBACK_MILLIS = 10_000;

    private final Scheduler scheduler;
    private final LongSupplier random;
    private final Map<Bytes, OperationId> keysAhead = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Bytes, OperationId> eldest) {
            return size() > MAX_KEYS_AHEAD;
        }
    };

    private OperationId last = OperationId.NONE;

    OperationIdClock(Scheduler scheduler, LongSupplier random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Notes the time of the key's newest id. */
    void observe(Bytes key, long idMillis) {
        if (idMillis > scheduler.wallClockMillis()) {
            keysAhead.merge(key, randomId(idMillis), OperationId::max);
        }
    }

    /** Returns the key's ids to the wall clock. */
    void forget(Bytes key) {
        keysAhead.remove(key);
    }

    /** Returns the latest time that a client's id may have, as far as this gateway knows the key. */
    long latestClientMillis(Bytes key, long maxLeadMillis) {
        long now = scheduler.wallClockMillis();
        long newest =
                Math.max(now, keysAhead.getOrDefault(key, OperationId.NONE).timeMillis());
        long limit = now + MAX_PUSH_MILLIS + maxLeadMillis;
        // Only wrong clocks take a key beyond the limit. Clients must then follow, or they could not write that key.
        return newest > limit + SKEW_MILLIS ? newest + maxLeadMillis : Math.min(newest + maxLeadMillis, limit);
    }

    /** Returns an id that is not older than the key's newest known id. */
    OperationId next(Bytes key) {
        OperationId current = nextByWallClock();
        OperationId ahead =
                keysAhead.computeIfPresent(key, (same, newest) -> newest.isAbove(current) ? stepAbove(newest) : null);
        return ahead == null ? current : ahead;
    }

    OperationId nextAbove(Bytes key, OperationId other) {
        observe(key, other.timeMillis() + 1);
        OperationId next = next(key);
        return next.isAbove(other) ? next : stepAbove(other);
    }

    private OperationId nextByWallClock() {
        OperationId fresh = randomId(scheduler.wallClockMillis());
        long setbackMillis = last.timeMillis() - fresh.timeMillis();
        last = setbackMillis >= 0 && setbackMillis <= MAX_SETBACK_MILLIS ? stepAbove(last) : fresh;
        return last;
    }

    private OperationId randomId(long timeMillis) {
        return OperationId.of(timeMillis, random.getAsLong(), random.getAsLong());
    }

    /** Within one millisecond, ids grow by random steps, so they stay ordered without advancing the time. */
    private OperationId stepAbove(OperationId below) {
        long low = (below.low() & LOW_BITS) + 1 + (random.getAsLong() & STEP_BITS);
        return low <= LOW_BITS
                ? OperationId.of(below.timeMillis(), below.high(), low)
                : randomId(below.timeMillis() + 1);
    }
}
