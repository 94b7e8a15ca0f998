package io.trivet.core.lock;

import io.trivet.core.data.KeyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;

/**
 * The holders and waiters of a lock, which are the value of one key. A semaphore is a lock with several permits. All
 * times are wall-clock milliseconds of the key's leader.
 *
 * @param waiters in the order of their arrival, including those that have paused
 */
public record LockState(List<Holder> holders, List<Waiter> waiters) {
    public static final LockState FREE = new LockState(List.of(), List.of());

    /** A waiter must take a free permit within this time. Otherwise a dead waiter would block the others. */
    public static final long TURN_MILLIS = 3_000;

    /** A waiter keeps its place for this long after its wait, so that it can wait with several requests. */
    static final long PAUSE_MILLIS = 5_000;

    /**
     * @param permits the most holders that this holder tolerates
     * @param permit the permit that it holds, counted from 0
     * @param confirmed whether a further request has named this lease, so that its client may know about the grant
     */
    public record Holder(
            UUID leaseId,
            String owner,
            int permits,
            int permit,
            long fencingNumber,
            int leaseMillis,
            long expiresAt,
            boolean confirmed) {
        /** Never shortens the lease, because the clock of a new leader may be behind. */
        Holder renewed(long now, int minLeaseMillis) {
            int length = Math.max(leaseMillis, minLeaseMillis);
            long until = Math.max(expiresAt, now + length);
            return new Holder(leaseId, owner, permits, permit, fencingNumber, length, until, true);
        }
    }

    /** @param waitsUntil the waiter has paused from this time on, and others pass it */
    public record Waiter(UUID leaseId, String owner, int permits, long waitsUntil) {
        Waiter waitingAtMostUntil(long time) {
            return new Waiter(leaseId, owner, permits, Math.min(waitsUntil, time));
        }
    }

    /** Leaves out the holders whose leases have expired, and the waiters that have lost their places. */
    public LockState at(long now) {
        return new LockState(
                holders.stream().filter(holder -> holder.expiresAt > now).toList(),
                waiters.stream()
                        .filter(waiter -> waiter.waitsUntil > now - PAUSE_MILLIS)
                        .toList());
    }

    public Optional<Holder> holder(UUID leaseId) {
        return holders.stream().filter(holder -> holder.leaseId.equals(leaseId)).findFirst();
    }

    /** Returns the waiters that have not paused. */
    public List<Waiter> queue(long now) {
        return waiters.stream().filter(waiter -> waiter.waitsUntil > now).toList();
    }

    /** Returns the first waiters, as many as may become holders. If they disagree on the permits, the lowest counts. */
    public List<Waiter> inTurn(long now) {
        int limit = holders.stream().mapToInt(Holder::permits).min().orElse(Integer.MAX_VALUE);
        List<Waiter> first = new ArrayList<>();
        for (Waiter waiter : queue(now)) {
            limit = Math.min(limit, waiter.permits);
            if (holders.size() + first.size() >= limit) {
                break;
            }
            first.add(waiter);
        }
        return first;
    }

    public boolean isEmpty() {
        return holders.isEmpty() && waiters.isEmpty();
    }

    /** Returns the time from which {@link #at} leaves nothing. */
    public long expiresAt() {
        return LongStream.concat(
                        holders.stream().mapToLong(Holder::expiresAt),
                        waiters.stream().mapToLong(waiter -> waiter.waitsUntil + PAUSE_MILLIS))
                .max()
                .orElse(KeyState.NEVER);
    }
}
