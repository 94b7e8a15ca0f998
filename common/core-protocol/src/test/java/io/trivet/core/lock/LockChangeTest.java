package io.trivet.core.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Operation.Action.Abandon;
import io.trivet.core.data.Operation.Action.Acquire;
import io.trivet.core.data.Operation.Action.OnLock;
import io.trivet.core.data.Operation.Action.Release;
import io.trivet.core.data.Operation.Action.Renew;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.WriteReply.Kind;
import io.trivet.core.lock.LockState.Holder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LockChangeTest {
    private static final int LEASE = 10_000;
    private static final int WAIT = 30_000;
    private static final UUID A = new UUID(0, 1);
    private static final UUID B = new UUID(0, 2);
    private static final UUID C = new UUID(0, 3);

    private LockState lock = LockState.FREE;
    private long now = 1_000_000;
    private long fencingNumber;

    @Test
    void aFreePermitGoesToTheFirstWaiter() {
        assertTrue(holds(acquire(A, 0)));
        acquire(B, WAIT);
        acquire(C, WAIT);
        apply(new Release(A));

        assertEquals(Optional.of(Kind.LOCK_BUSY), acquire(A, 0).decline());
        assertFalse(holds(acquire(C, WAIT)));
        assertTrue(holds(acquire(B, 0)));
    }

    @Test
    void aDeadWaiterBlocksOthersForOneTurn() {
        acquire(A, 0);
        acquire(B, WAIT);
        now += LEASE;

        assertFalse(holds(acquire(C, 0)));
        now += LockState.TURN_MILLIS;
        assertTrue(holds(acquire(C, 0)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaiterKeepsItsPlaceOnlyForAShortPause(boolean isShort) {
        acquire(A, 0);
        acquire(B, WAIT);
        acquire(C, WAIT);
        acquire(B, 0);
        assertEquals(List.of(C), queue());
        now += LockState.PAUSE_MILLIS - (isShort ? 1 : 0);

        acquire(B, WAIT);
        assertEquals(isShort ? List.of(B, C) : List.of(C, B), queue());
    }

    @Test
    void onlyAGrantThatNobodyCanKnowIsAbandoned() {
        long first = acquire(A, 0).holder().orElseThrow().fencingNumber();
        assertTrue(holds(apply(new Abandon(A, 0))), "Another request has made and delivered the grant.");
        assertFalse(holds(apply(new Abandon(A, first))));

        long second = acquire(A, 0).holder().orElseThrow().fencingNumber();
        acquire(A, 0);
        assertTrue(holds(apply(new Abandon(A, second))), "The retry has delivered the grant.");
    }

    @Test
    void aRenewalNeverShortensOrRevivesALease() {
        long end = acquire(A, 0).holder().orElseThrow().expiresAt();
        now -= 1_000;
        assertEquals(end, apply(new Renew(A)).holder().orElseThrow().expiresAt());
        assertEquals(
                now + 2 * LEASE,
                apply(new Acquire(A, "", 1, 2 * LEASE, 0))
                        .holder()
                        .orElseThrow()
                        .expiresAt());
        now += 2 * LEASE;
        assertEquals(Optional.of(Kind.NO_SUCH_LEASE), apply(new Renew(A)).decline());
    }

    @Test
    void aFullLockRefusesNewcomersAndStillServesItsWaiters() {
        String owner = "x".repeat(512);
        acquire(A, 0);
        int next = 10;
        while (apply(new Acquire(new UUID(0, next), owner, 1, LEASE, WAIT))
                .decline()
                .isEmpty()) {
            next++;
        }
        apply(new Abandon(new UUID(0, 11), 0));
        assertEquals(
                Optional.empty(), apply(new Acquire(B, owner, 1, LEASE, WAIT)).decline(), "A paused waiter gives way.");
        assertEquals(
                Optional.of(Kind.LOCK_FULL),
                apply(new Acquire(C, owner, 1, LEASE, WAIT)).decline());

        apply(new Release(A));
        assertTrue(holds(apply(new Acquire(new UUID(0, 10), owner, 1, LEASE, 0))));
    }

    /** Follows the leases as their clients see them, while requests are repeated, delayed and abandoned. */
    @Test
    void holdersNeverExceedTheLowestPermitsOfAnyHolder() {
        Random random = new Random(1);
        Map<UUID, Holder> believed = new HashMap<>();
        int grants = 0;
        for (int step = 0; step < 20_000; step++) {
            now += random.nextInt(1_500);
            believed.values().removeIf(holder -> holder.expiresAt() <= now);
            UUID id = new UUID(0, random.nextInt(8));
            OnLock action = List.of(
                            new Acquire(
                                    id,
                                    "",
                                    1 + (int) id.getLeastSignificantBits() % 4,
                                    LEASE,
                                    random.nextInt(3) * WAIT / 2),
                            new Renew(id),
                            new Release(id),
                            new Abandon(id, 0))
                    .get(random.nextInt(4));
            Optional<Holder> holder = apply(action).holder();
            if (action instanceof Release) {
                believed.remove(id);
            } else if (holder.isPresent()) {
                Holder before = believed.put(id, holder.get());
                assertEquals(
                        before == null ? fencingNumber : before.fencingNumber(),
                        holder.get().fencingNumber());
                grants += before == null ? 1 : 0;
            }
            believed.values()
                    .forEach(each -> assertTrue(believed.size() <= each.permits() && each.permit() < each.permits()));
            assertEquals(
                    believed.size(),
                    believed.values().stream().map(Holder::permit).distinct().count());
        }
        assertTrue(grants > 500, "grants: " + grants);
    }

    private LockChange.Result acquire(UUID id, int waitMillis) {
        return apply(new Acquire(id, "", 1, LEASE, waitMillis));
    }

    private LockChange.Result apply(OnLock action) {
        LockChange.Result result = LockChange.apply(lock, action, Precondition.NONE, now, ++fencingNumber);
        lock = LockCodec.decode(LockCodec.encode(result.lock())).orElseThrow();
        assertEquals(result.lock(), lock);
        return result;
    }

    private static boolean holds(LockChange.Result result) {
        return result.holder().isPresent();
    }

    private List<UUID> queue() {
        return lock.queue(now).stream().map(LockState.Waiter::leaseId).toList();
    }
}
