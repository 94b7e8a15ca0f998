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

/** Implements {@link TrivetLock}. The ways to acquire differ only in how long they wait. */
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
        OptionsCheck.require(!maxWait.isNegative(), "maxWait", "must not be negative");
        return locks.request(spec, (maxWait.compareTo(LONGEST_WAIT) < 0 ? maxWait : LONGEST_WAIT).toMillis());
    }

    @Override
    public Future<LockStatus> status() {
        return locks.dispatcher()
                .call("lock-status", LockRequests.read(spec, null, 0), null)
                .map(LockRequests.Snapshot::status);
    }
}
