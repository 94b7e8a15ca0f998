package io.trivet.client;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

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
     * @param maxWait zero or more; the first attempt may take the client's timeout, even if that is longer
     */
    Future<Lease> acquire(Duration maxWait);

    /** Waits for the lock until you cancel the request or close the client. */
    LockRequest request();

    /**
     * Acquires the lock, runs the work, and releases the lock when the work's future completes. The result is the
     * work's result, even if the lease was lost or the release failed.
     */
    default <T> Future<T> withLock(Duration maxWait, Function<Lease, Future<T>> work) {
        return acquire(maxWait)
                .compose(lease -> Future.succeededFuture(lease).compose(work).eventually(lease::release));
    }
}
