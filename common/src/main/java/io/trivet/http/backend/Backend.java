package io.trivet.http.backend;

import io.trivet.core.routing.ClientOperation;
import io.trivet.core.routing.OperationResult;
import io.vertx.core.Future;
import java.util.function.LongSupplier;

/**
 * All that the HTTP interface needs. Every method of every port is called on the event loop that serves the request,
 * and every future is completed on that event loop.
 *
 * @param wallClock milliseconds since 1970, to tell users and to see what has expired
 */
public record Backend(
        Operations operations,
        KeyListing listing,
        WorkerStorageClient storage,

        ClusterInfo cluster,
        AdminClient admin,
        TelemetrySource telemetry,
        LongSupplier wallClock) {
    public Backend with(Operations other) {
        return new Backend(other, listing, storage, cluster, admin, telemetry, wallClock);
    }

    /** Where operations go. A gateway's {@code submit} fits. */
    @FunctionalInterface
    public interface Operations {
        /**
         * Completes by the submission's deadline. Fails only where nothing was begun, with what to tell the client.
         */
        Future<OperationResult> submit(ClientOperation submission);
    }
}
