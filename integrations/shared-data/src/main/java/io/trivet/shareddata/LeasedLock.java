package io.trivet.shareddata;

import io.trivet.client.Lease;
import io.vertx.core.shareddata.Lock;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.NullMarked;

/** A lock from {@code vertx.sharedData()}. The interface of Vert.x cannot report a lost lock, so this class logs it. */
@NullMarked
public final class LeasedLock implements Lock {
    private static final System.Logger LOG = System.getLogger(LeasedLock.class.getName());

    private final Lease lease;

    LeasedLock(Lease lease) {
        this.lease = lease;
        lease.onLost(reason -> LOG.log(
                Level.WARNING,
                reason + " Another process may hold the lock now. The lost fencing number is " + lease.fencingNumber()
                        + "."));
    }

    /** Returns the lease, which has the fencing number and reports a loss. */
    public Lease lease() {
        return lease;
    }

    @Override
    public void release() {
        lease.release()
                .onFailure(cause -> LOG.log(
                        Level.WARNING,
                        "Cannot release " + lease + ". The lock becomes free when its lease expires.",
                        cause));
    }
}
