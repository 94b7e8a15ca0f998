package io.trivet.core.backup;

import io.vertx.core.Future;

/** Sends a gateway's backup requests to the workers. */
@FunctionalInterface
public interface BackupTransport {
    /** Asks the worker that was last known to lead the partition. Fails if no response arrives within the timeout. */
    Future<BackupResponse> send(BackupRequest request, long timeoutMillis);
}
