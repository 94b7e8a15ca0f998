package io.trivet.http.backend;

import io.trivet.core.backup.BackupTransport;
import io.trivet.core.data.Bytes;
import io.trivet.core.link.LinkRequestClient;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.vertx.core.Future;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The services that the HTTP endpoints need. They are called on the request's event loop and must complete their
 * futures there.
 *
 * @param wallClock returns epoch milliseconds. Compare an expiry only with {@link #leaderTime}.
 */
public record Backend(
        GatewayCalls gateway,
        KeyListing listing,
        WorkerStorageClient storage,

        ClusterInfo cluster,
        AdminClient admin,
        LeaderCalls leaders,
        TelemetrySource telemetry,
        LongSupplier wallClock) {
    public Backend with(GatewayCalls other) {
        return new Backend(other, listing, storage, cluster, admin, leaders, telemetry, wallClock);
    }

    public Operations operations() {
        return gateway.operations;
    }

    public Transactions transactions() {
        return gateway.transactions;
    }

    public BackupTransport backups() {
        return leaders.backups;
    }

    /** Returns a time that the key's leader has reached. It is 0 while that clock is unknown, so nothing expires. */
    public long leaderTime(Bytes key) {
        return leaders.clock.apply(key).orElse(0);
    }

    /** The requests for whole partitions, and the wall clock of each key's leader. */
    public record LeaderCalls(
            BackupTransport backups, LinkRequestClient linkRequests, Function<Bytes, OptionalLong> clock) {}

    /** The two ways to read and write keys. */
    public record GatewayCalls(Operations operations, Transactions transactions) {}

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
