package io.trivet.client;

import io.trivet.api.LockStatus;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A lock, permit, leadership or owned key that you hold. The client renews the lease until you release it.
 *
 * <p>Your process can freeze right after any check. So write keys in Trivet with {@link Transaction#ifHeld(Lease)},
 * and pass {@link #fencingNumber()} to any other resource that you protect.
 */
public interface Lease {
    /** Returns the id that names this lease in the HTTP API, in {@link LockStatus} and in the audit log. */
    UUID id();

    /** Returns the lock's key, which is its prefix and its name, such as {@code locks/nightly}. */
    String key();

    /** Returns a number above those of all earlier holders. */
    long fencingNumber();

    /** Returns which permit of a semaphore you hold, counted from 0. A lock has only permit 0. */
    int permit();

    /** Checks the lease against the local clock, so the result is right even after a freeze. False is final. */
    boolean isHeld();

    /**
     * Adds a handler for the case that the lease ends without your release. The handler gets the reason as a sentence.
     * It runs once on your context, even if the lease is already lost.
     */
    Lease onLost(Handler<String> handler);

    /**
     * Ends the lease, and never affects a later holder. You can call this method again, or after a loss. If the future
     * fails, the lock becomes free when the lease expires.
     */
    Future<@Nullable Void> release();
}
