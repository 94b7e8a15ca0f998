package io.trivet.client;

import io.trivet.api.LockStatus;
import io.trivet.api.NotDoneException;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A lock or a semaphore that all clients of a cluster share. Waiters are served in the order of their arrival.
 *
 * <p>This object has no state, and you can share it. Each call competes on its own, so a lock is not reentrant. A
 * request fails only with {@link NotDoneException}: you do not hold the lock then.
 */
public interface TrivetLock {
    /** Takes the lock if it is free and nobody waits for it. Otherwise the result is empty. */
    Future<Optional<Lease>> tryAcquire();

    /**
     * Waits for the lock, also while the cluster is unavailable. Fails with the type {@code lock-timeout} if others
     * keep the lock, or with the last failure if the cluster is still unavailable.
     *
     * @param maxWait zero or more; if the cluster does not answer, the client's timeout adds to it
     */
    default Future<Lease> acquire(Duration maxWait) {
        return request(maxWait).lease();
    }

    /** Waits for the lock until you cancel the request or close the client. */
    default LockRequest request() {
        return request(ChronoUnit.FOREVER.getDuration());
    }

    /** Like {@link #acquire}, but you can cancel the request. */
    LockRequest request(Duration maxWait);

    /** Reads the holders and the waiters. */
    Future<LockStatus> status();

    /**
     * Acquires the lock, runs the work, and releases the lock when the work's future completes. The result is the
     * work's result, even if the lease was lost or the release failed.
     */
    default <T extends @Nullable Object> Future<T> withLock(Duration maxWait, Function<Lease, Future<T>> work) {
        return acquire(maxWait)
                .compose(lease -> Future.succeededFuture(lease).compose(work).eventually(lease::release));
    }
}
