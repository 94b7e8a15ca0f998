package io.trivet.blocking;

import io.trivet.api.LockStatus;
import io.trivet.api.NotDoneException;
import io.trivet.client.LeaderElection;
import io.trivet.client.LeaderElection.Observation;
import io.trivet.client.LockRequest;
import io.trivet.client.impl.lock.QueuedLock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A lock or a semaphore that all clients of a cluster share, in any language. Waiters are served in the order of their
 * arrival. You can share this object. Each call competes on its own, so a lock is not reentrant.
 *
 * <p>A request fails only with {@link NotDoneException}: you do not hold the lock then. An interrupt leaves the queue,
 * and releases a lock that was granted at the last moment.
 */
public final class BlockingLock {
    private final BlockingRuntime runtime;
    private final String name;
    private final QueuedLock lock;
    private final LeaderElection election;

    BlockingLock(BlockingRuntime runtime, String name, QueuedLock lock, LeaderElection election) {
        this.runtime = runtime;
        this.name = name;
        this.lock = lock;
        this.election = election;
    }

    /** Takes the lock if it is free and nobody waits for it. Otherwise the result is empty. */
    public Optional<Lease> tryAcquire() {
        try {
            return Optional.of(acquire(Duration.ZERO));
        } catch (NotDoneException refusal) {
            if (refusal.type().equals("lock-timeout")) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** Waits for the lock without a limit, also while the cluster is unavailable. */
    public Lease acquire() {
        return acquire(ChronoUnit.FOREVER.getDuration());
    }

    /**
     * Waits for the lock. Throws with the type {@code lock-timeout} if others keep it.
     *
     * @param maxWait zero or more; if the cluster does not answer, the client's timeout adds to it
     */
    public Lease acquire(Duration maxWait) {
        Lease lease = request(maxWait).await();
        if (Thread.currentThread().isInterrupted()) {
            lease.close();
            throw new NotDoneException("cancelled", "Trivet acquire '" + name + "': The thread was interrupted.");
        }
        return lease;
    }

    /** Like {@link #acquire(Duration)}, without waiting. Cancelling this future has the effect of an interrupt. */
    public CompletableFuture<Lease> acquireAsync(Duration maxWait) {
        return request(maxWait).toFuture();
    }

    private PendingCall<Lease> request(Duration maxWait) {
        LockRequest request = lock.request(maxWait, true);
        return runtime.track(
                "acquire", name, request.lease().map(granted -> new Lease(runtime, name, granted)), request::cancel);
    }

    /** Reads the holders and the waiters. */
    public LockStatus status() {
        return runtime.await("lock-status", name, lock.status());
    }

    /**
     * Reports the owner of the holder, and then each new one. In an election, that is the leader. The argument is empty
     * while the lock is free. Reports can be late and can skip short terms.
     */
    public Subscription observe(Consumer<Optional<String>> observer) {
        Objects.requireNonNull(observer, "observer");
        LatestStateListener<Optional<String>> latest =
                new LatestStateListener<>(runtime, (key, owner) -> observer.accept(owner));
        Observation observation =
                runtime.open("observe", name, election.observe(owner -> latest.offer(name, owner)), Observation::close);
        return new Subscription(runtime, observation.ended(), observation::close).onClose(latest::close);
    }
}
