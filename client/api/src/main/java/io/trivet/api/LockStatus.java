package io.trivet.api;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * The holders and waiters of a lock at one moment. Only your lease tells you that you hold it.
 *
 * @param name the lock's name without its prefix
 * @param holders in the order of their fencing numbers
 * @param waiters the owners of the waiting requests, in the order in which they will be served
 */
public record LockStatus(String name, List<Holder> holders, List<String> waiters) {
    /**
     * A lease that holds the lock.
     *
     * @param leaseId the id of the lease
     * @param owner see {@link LockOptions#setOwner}
     * @param fencingNumber above the numbers of all earlier holders
     * @param permit the permit of a semaphore, counted from 0
     * @param expiresAt the end of the lease, unless its holder renews it
     */
    public record Holder(UUID leaseId, String owner, long fencingNumber, int permit, Instant expiresAt) {}
}
