package io.trivet.client;

import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** A wait for a lock, a permit or a leadership. */
public interface LockRequest {
    /** Completes when it is your turn. Fails with the type {@code cancelled} or {@code closed} if you stop waiting. */
    Future<Lease> lease();

    /** Leaves the queue, or releases the lease if it was already granted. */
    Future<@Nullable Void> cancel();
}
