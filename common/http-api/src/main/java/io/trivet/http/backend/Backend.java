package io.trivet.http.backend;

import io.trivet.core.backup.BackupTransport;
import io.trivet.core.link.LinkRequestClient;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.scheduler.NodeClock;
import io.vertx.core.Future;

/**
 * The services that the HTTP endpoints need. They are called on the request's event loop and must complete their
 * futures there.
 */
public record Backend(
        Operations operations,
        Transactions transactions,
        KeyListing listing,
        WorkerStorageClient storage,

        ClusterInfo cluster,
        AdminClient admin,
        BackupTransport backups,
        LinkRequestClient linkRequests,
        TelemetrySource telemetry,
        NodeClock clock) {
    public Backend with(Operations otherOperations, Transactions otherTransactions) {
        return new Backend(
                otherOperations,
                otherTransactions,
                listing,
                storage,
                cluster,
                admin,
                backups,
                linkRequests,
                telemetry,
                clock);
    }

    /** Runs client operations, usually through the gateway. */
    @FunctionalInterface
    public interface Operations {
        /** Completes by the operation's deadline. The future fails only if the operation was never started. */
        Future<GatewayResult> submit(GatewayRequest operation);
    }

    /** Runs transactions, usually through the gateway. */
    @FunctionalInterface
    public interface Transactions {
        /** Completes by the deadline. The future fails only if the transaction has changed nothing, or after a bug. */
        Future<TransactionOutcome> run(TransactionRequest transaction);
    }
}
