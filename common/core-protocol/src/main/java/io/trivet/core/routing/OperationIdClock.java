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

    /** Leaders reject ids that are more than an hour ahead. */
    private static final long MAX_AHEAD_MILLIS = 1_200_000;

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
        long now = scheduler.wallClockMillis();
        if (idMillis > now) {
            keysAhead.merge(key, randomId(Math.min(idMillis, now + MAX_AHEAD_MILLIS)), OperationId::max);
        }
    }

    /** Returns the wall clock's time, or that of the key's newest known id if it is later. */
    long time(Bytes key) {
        long now = scheduler.wallClockMillis();
        long newest = keysAhead.getOrDefault(key, OperationId.NONE).timeMillis();
        return Math.max(now, Math.min(newest, now + MAX_AHEAD_MILLIS));
    }

    /** Returns an id that is not older than the key's newest known id. */
    OperationId next(Bytes key) {
        OperationId current = nextByWallClock();
        OperationId ahead =
                keysAhead.computeIfPresent(key, (same, newest) -> isAhead(newest, current) ? stepAbove(newest) : null);
        return ahead == null ? current : ahead;
    }

    /** Returns an id above {@code other}, even if that lies further ahead than the clock may follow. */
    OperationId nextAbove(Bytes key, OperationId other) {
        observe(key, other.timeMillis() + 1);
        OperationId next = next(key);
        return next.isAbove(other) ? next : stepAbove(other);
    }

    private OperationId nextByWallClock() {
        OperationId fresh = randomId(scheduler.wallClockMillis());
        last = fresh.timeMillis() <= last.timeMillis() && isWithinReach(last, fresh) ? stepAbove(last) : fresh;
        return last;
    }

    private static boolean isAhead(OperationId id, OperationId current) {
        return id.isAbove(current) && isWithinReach(id, current);
    }

    /** An earlier id is out of reach after the wall clock was set far back. */
    private static boolean isWithinReach(OperationId id, OperationId current) {
        return id.timeMillis() <= current.timeMillis() + MAX_AHEAD_MILLIS;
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
