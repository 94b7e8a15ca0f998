package io.trivet.transport.message;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.watch.ChangePoll;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request from one RPC endpoint to another.
 *
 * @param <R> the type of its response
 */
public sealed interface RpcRequest<R extends RpcResponse> {
    /** The estimated heap size of a request in progress, without keys and values. */
    int OVERHEAD_BYTES = 400;

    /** The {@code R} that each type of request declares. */
    Map<Class<?>, Type> RESPONSE_TYPES = Stream.of(RpcRequest.class.getPermittedSubclasses())
            .collect(Collectors.toUnmodifiableMap(request -> request, RpcRequest::responseTypeOf));

    private static Type responseTypeOf(Class<?> request) {
        return ((ParameterizedType) request.getGenericInterfaces()[0]).getActualTypeArguments()[0];
    }

    /** Whether the response matches this request. Other responses are dropped. */
    default boolean isAnsweredBy(RpcResponse response) {
        return RESPONSE_TYPES.get(getClass()) == response.getClass();
    }

    /** Whether the receiver drops this request if it arrives after its deadline. */
    default boolean expires() {
        return true;
    }

    /** The memory that the receiver needs while it handles this request. */
    default long heapBytes() {
        return OVERHEAD_BYTES;
    }

    /** The memory that the sender holds until the response arrives, unless a client's request already counts it. */
    default long retainedBytes() {
        return 0;
    }

    /** Whether this request reads keys for a client and changes nothing. */
    default boolean isRead() {
        return this instanceof ListKeys
                || this instanceof GetStoredRow
                || this instanceof ListStoredKeys
                || this instanceof PollChanges;
    }

    /** A leader's request to a replica. It has no deadline: the replica responds whenever it can. */
    record ToReplica(ReplicaRequest<?> request) implements RpcRequest<RpcResponse.FromReplica> {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.FromReplica fromReplica && matchesRequest(fromReplica.response());
        }

        @Override
        public boolean expires() {
            return false;
        }

        @Override
        public long heapBytes() {
            long bytes = OVERHEAD_BYTES;
            if (request instanceof ReplicaRequest.Accept accept) {
                for (Row.Entry entry : accept.entries()) {
                    bytes += OVERHEAD_BYTES
                            + entry.key().length()
                            + entry.row().state().variableBytes();
                }
            }
            return bytes;
        }

        @Override
        public long retainedBytes() {
            return heapBytes() - OVERHEAD_BYTES;
        }

        /** The response needs one result for each row or key of the request. */
        private boolean matchesRequest(ReplicaResponse response) {
            if (response instanceof ReplicaResponse.Accepted accepted
                    && request instanceof ReplicaRequest.Accept accept) {
                return accepted.stored().size() == accept.entries().size();
            }
            if (response instanceof ReplicaResponse.Rows rows && request instanceof ReplicaRequest.Read read) {
                return rows.rows().size() == read.keys().size();
            }
            return response instanceof ReplicaResponse.Confirmed == request instanceof ReplicaRequest.Confirm;
        }
    }

    /** A client operation that a gateway sends to a worker. Its deadline always refers to the local clock. */
    record Execute(OperationRequest request) implements RpcRequest<RpcResponse.Executed> {
        @Override
        public long heapBytes() {
            Operation operation = request.operation();
            // Each condition has its own copy of the key.
            int conditions = operation.action() instanceof TransactionStep step
                    ? step.query().conditions().size()
                    : 0;
            return OVERHEAD_BYTES
                    + (1L + conditions) * operation.key().length()
                    + operation.action().valueBytes();
        }

        @Override
        public boolean isRead() {
            return request.operation().isRead() || request.operation().action() instanceof TransactionStep.Inspect;
        }
    }

    /** Asks for the newest chosen cluster map that the receiver knows. */
    record GetMap() implements RpcRequest<RpcResponse.NewestMap> {}

    /** Asks for the newest lineage that the receiver has seen of the database with this identity. */
    record GetLineage(UUID identity) implements RpcRequest<RpcResponse.Lineage> {}

    /**
     * Reports that an operator has declared these workers lost. The receiver's lineage check stops waiting for them.
     */
    record DeclareLost(UUID cluster, List<UUID> workers) implements RpcRequest<RpcResponse.Ok> {}

    /** Asks the receiver to lead a partition whose leader has stepped down for it. */
    record TakeLeadership(int partition) implements RpcRequest<RpcResponse.Ok> {}

    /** Asks the leader to hand a partition to another worker, without leaving any operation's outcome unknown. */
    record TransferLeadership(int partition, int targetWorker) implements RpcRequest<RpcResponse.Ok> {}

    /** Asks for a page of keys, in key order, and for the evidence about other leaders. */
    record ListKeys(LaneQuery query) implements RpcRequest<RpcResponse.KeyPage> {
        @Override
        public long heapBytes() {
            return OVERHEAD_BYTES
                    + query.disputed().stream().mapToLong(Bytes::length).sum();
        }
    }

    record Mark(SnapshotMark mark) implements RpcRequest<RpcResponse.Marked> {}

    /** Asks for the row that the receiver stores for a key. The row may not be the chosen one. */
    record GetStoredRow(int partition, Bytes key) implements RpcRequest<RpcResponse.StoredRow> {}

    /** Asks for a page of the keys that a lane stores, in key order. The rows may not be the chosen ones. */
    record ListStoredKeys(Bytes after, int limit, boolean includeValues)
            implements RpcRequest<RpcResponse.StoredPage> {}

    /**
     * Asks for changes in the partitions that a lane leads. The lane waits for a change or until the poll times out.
     */
    record PollChanges(ChangePoll poll) implements RpcRequest<RpcResponse.PolledChanges> {}

    /** A step of a backup or a restore, for the leader of one partition. */
    record Backup(BackupRequest request) implements RpcRequest<RpcResponse.BackupPart> {
        /** Each step can be repeated, so a lane without memory for the response may reject it. */
        @Override
        public boolean isRead() {
            return true;
        }
    }

    /** A request of a link between sites, for the leader of one partition. */
    record Link(LinkRequest request) implements RpcRequest<RpcResponse.LinkPage> {
        @Override
        public boolean isRead() {
            return request instanceof LinkRequest.Read;
        }
    }

    /** A step of {@code trivet scrub}, for the leader of the partition. */
    record ScrubNow(int partition, Bytes from, boolean resolvesDoubts) implements RpcRequest<RpcResponse.Scrubbed> {}

    /** Tells a follower of damage that the leader has found in its database. */
    record ReportDamage(int partition, Bytes key, RowDamage.Kind kind) implements RpcRequest<RpcResponse.Ok> {}

    /** Asks a lane for the use of all quotas in the partitions that it leads. */
    record GetQuotaUse() implements RpcRequest<RpcResponse.QuotaReport> {}

    /** Sends an admin command to the active controller. */
    record RunCommand(AdminCommand command) implements RpcRequest<RpcResponse.CommandResult> {}

    /** Asks for the receiver's part of a diagnosis. The receiver needs up to a second to measure it. */
    record GetFacts() implements RpcRequest<RpcResponse.Facts> {}

    record GetInventory() implements RpcRequest<RpcResponse.Inventory> {}

    record GetActivity() implements RpcRequest<RpcResponse.Activity> {}

    record GetClock() implements RpcRequest<RpcResponse.Clock> {}

    record Ping() implements RpcRequest<RpcResponse.Ok> {}
}
