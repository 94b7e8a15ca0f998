package io.trivet.client.impl.lock;

import io.trivet.api.LockStatus;
import io.trivet.api.NotDoneException;
import io.trivet.client.Lease;
import io.trivet.client.LockRequest;
import io.trivet.client.TrivetLock;
import io.trivet.client.impl.call.OptionsCheck;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Implements {@link TrivetLock}. */
public record QueuedLock(LockManager locks, LockSpec spec) implements TrivetLock {
    /** Stands for no limit, and cannot overflow a deadline. */
    private static final Duration LONGEST_WAIT = Duration.ofDays(1_000_000);

    @Override
    public Future<Optional<Lease>> tryAcquire() {
        return acquire(Duration.ZERO)
                .map(Optional::of)
                .recover(cause -> cause instanceof NotDoneException refusal
                                && refusal.type().equals(LockAcquisition.TIMEOUT)
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    @Override
    public LockRequest request(Duration maxWait) {
        return request(maxWait, false);
    }

    /** @param forBlock whether the lock guards a block of code, so that closing the client must not release it */
    public LockRequest request(Duration maxWait, boolean forBlock) {
        OptionsCheck.require(!maxWait.isNegative(), "maxWait", "must not be negative");
        return locks.request(spec, (maxWait.compareTo(LONGEST_WAIT) < 0 ? maxWait : LONGEST_WAIT).toMillis(), forBlock);
    }

    @Override
    public <T> Future<T> withLock(Duration maxWait, Function<Lease, Future<T>> work) {
        return request(maxWait, true)
                .lease()
                .compose(lease -> Future.succeededFuture(lease).compose(work).eventually(lease::release));
    }

    @Override
    public Future<LockStatus> status() {
        return locks.dispatcher()
                .call("lock-status", LockRequests.read(spec, null, 0), null)
                .map(LockRequests.Snapshot::status);
    }
}
