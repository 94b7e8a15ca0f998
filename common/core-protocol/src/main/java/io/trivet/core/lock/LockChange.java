package io.trivet.core.lock;

import io.trivet.core.data.Operation.Action.Abandon;
import io.trivet.core.data.Operation.Action.Acquire;
import io.trivet.core.data.Operation.Action.OnLock;
import io.trivet.core.data.Operation.Action.Release;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import io.trivet.core.lock.LockState.Holder;
import io.trivet.core.lock.LockState.Waiter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Applies one action to a lock. This class has all rules that decide who holds a lock. */
public final class LockChange {
    /**
     * The condition of an {@link Acquire} that continues a wait, and so must not bring back a released waiter. A leader
     * of 2.0.0 understands it too, but checks only that the key exists.
     */
    public static final Precondition ONLY_KNOWN_LEASE = Precondition.ifPresent();

    private final boolean mayJoinQueue;
    private final long now;
    private final List<Holder> holders;
    private final List<Waiter> waiters;

    /**
     * @param lock can differ from the earlier state even after a decline, because time has passed
     * @param holder present if the action's lease holds the lock afterwards
     */
    public record Result(LockState lock, Optional<Kind> decline, Optional<Holder> holder) {
        /** Adds the holder's permit and fencing number to the reply. */
        public WriteReply addGrantTo(WriteReply written) {
            int permit = holder.map(Holder::permit).orElse(0);
            long fencingNumber = holder.map(Holder::fencingNumber).orElse(0L);
            return new WriteReply(written.kind(), written.etag(), written.version(), permit, fencingNumber);
        }
    }

    private LockChange(LockState lock, Precondition condition, long now) {
        this.mayJoinQueue = !condition.equals(ONLY_KNOWN_LEASE);
        this.now = now;
        this.holders = new ArrayList<>(lock.holders());
        this.waiters = new ArrayList<>(lock.waiters());
    }

    /** @param fencingNumber the number for a new holder; it must be above all earlier numbers of the key */
    public static Result apply(LockState before, OnLock action, Precondition condition, long now, long fencingNumber) {
        LockChange change = new LockChange(before.at(now), condition, now);
        Optional<Kind> decline = change.run(action, fencingNumber);
        change.startTurns();
        LockState after = change.state();
        return new Result(after, decline, after.holder(action.leaseId()));
    }

    private Optional<Kind> run(OnLock action, long fencingNumber) {
        Optional<Holder> holder = holders.stream()
                .filter(any -> any.leaseId().equals(action.leaseId()))
                .findFirst();
        if (action instanceof Abandon abandon) {
            abandon(abandon);
        } else if (holder.isEmpty()) {
            return action instanceof Acquire acquire ? acquire(acquire, fencingNumber) : leaveQueue(action);
        } else if (action instanceof Release) {
            holders.remove(holder.get());
        } else {
            // A repeated acquisition renews too, because its client counts the lease from that request.
            int leaseMillis = action instanceof Acquire acquire ? acquire.leaseMillis() : 0;
            holders.set(holders.indexOf(holder.get()), holder.get().renewed(now, leaseMillis));
        }
        return Optional.empty();
    }

    private Optional<Kind> acquire(Acquire request, long fencingNumber) {
        Waiter waiter = new Waiter(
                request.leaseId(), request.owner(), request.permits(), now + Math.max(1, request.waitMillis()));
        boolean isNew = waiters.stream().noneMatch(other -> other.leaseId().equals(request.leaseId()));
        if (isNew && !mayJoinQueue) {
            return Optional.of(Kind.PRECONDITION_FAILED);
        }
        List<Waiter> before = List.copyOf(waiters);
        if (isNew) {
            waiters.add(waiter);
        } else {
            update(request.leaseId(), earlier -> waiter);
        }
        if (!makeRoom()) {
            waiters.clear();
            waiters.addAll(before);
            return Optional.of(Kind.LOCK_FULL);
        }
        if (state().inTurn(now).contains(waiter)) {
            waiters.remove(waiter);
            grant(request, fencingNumber);
        } else if (request.waitMillis() == 0) {
            pause(request.leaseId());
            waiters.removeIf(other -> isNew && other.leaseId().equals(request.leaseId()));
            return Optional.of(Kind.LOCK_BUSY);
        }
        return Optional.empty();
    }

    /** Paused waiters give way. Otherwise many short waits could fill the lock. */
    private boolean makeRoom() {
        if (LockCodec.fits(holders, waiters)) {
            return true;
        }
        waiters.removeIf(waiter -> waiter.waitsUntil() <= now);
        return LockCodec.fits(holders, waiters);
    }

    private void grant(Acquire request, long fencingNumber) {
        BitSet taken = new BitSet();
        holders.forEach(holder -> taken.set(holder.permit()));
        holders.add(new Holder(
                request.leaseId(),
                request.owner(),
                request.permits(),
                taken.nextClearBit(0),
                fencingNumber,
                request.leaseMillis(),
                now + request.leaseMillis(),
                false));
    }

    private Optional<Kind> leaveQueue(OnLock action) {
        boolean left = action instanceof Release
                && waiters.removeIf(waiter -> waiter.leaseId().equals(action.leaseId()));
        return left ? Optional.empty() : Optional.of(Kind.NO_SUCH_LEASE);
    }

    /**
     * The client may have repeated its request at another node. So a waiter only pauses, and a grant ends only if no
     * other request can have delivered it.
     */
    private void abandon(Abandon request) {
        pause(request.leaseId());
        holders.removeIf(holder -> holder.leaseId().equals(request.leaseId())
                && holder.fencingNumber() == request.fencingNumber()
                && !holder.confirmed());
    }

    private void pause(UUID leaseId) {
        update(leaseId, waiter -> waiter.waitingAtMostUntil(now));
    }

    private void startTurns() {
        int turns = state().inTurn(now).size();
        for (int i = 0; turns > 0; i++) {
            if (waiters.get(i).waitsUntil() > now) {
                waiters.set(i, waiters.get(i).waitingAtMostUntil(now + LockState.TURN_MILLIS));
                turns--;
            }
        }
    }

    private void update(UUID leaseId, UnaryOperator<Waiter> change) {
        waiters.replaceAll(waiter -> waiter.leaseId().equals(leaseId) ? change.apply(waiter) : waiter);
    }

    private LockState state() {
        return new LockState(List.copyOf(holders), List.copyOf(waiters));
    }
}
