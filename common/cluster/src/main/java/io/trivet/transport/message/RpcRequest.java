package io.trivet.transport.message;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.watch.ChangePoll;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A request from one RPC endpoint to another. */
public sealed interface RpcRequest {
    /** The estimated heap size of a request in progress, without keys and values. */
    int OVERHEAD_BYTES = 400;

    /** Each type of request needs an entry, except {@link ToReplica}, which has a stricter check. */
    Map<Class<? extends RpcRequest>, Class<? extends RpcResponse>> RESPONSE_TYPES = Map.ofEntries(
            Map.entry(Execute.class, RpcResponse.Executed.class),
            Map.entry(GetMap.class, RpcResponse.NewestMap.class),
            Map.entry(GetLineage.class, RpcResponse.Lineage.class),
            Map.entry(DeclareLost.class, RpcResponse.Ok.class),
            Map.entry(TakeLeadership.class, RpcResponse.Ok.class),
            Map.entry(TransferLeadership.class, RpcResponse.Ok.class),
            Map.entry(ListKeys.class, RpcResponse.KeyPage.class),
            Map.entry(Mark.class, RpcResponse.Marked.class),
            Map.entry(GetStoredRow.class, RpcResponse.StoredRow.class),
            Map.entry(ListStoredKeys.class, RpcResponse.KeyPage.class),
            Map.entry(PollChanges.class, RpcResponse.PolledChanges.class),
            Map.entry(Backup.class, RpcResponse.BackupPart.class),
            Map.entry(Link.class, RpcResponse.LinkPage.class),
            Map.entry(RunCommand.class, RpcResponse.CommandResult.class),
            Map.entry(GetFacts.class, RpcResponse.Facts.class),
            Map.entry(GetInventory.class, RpcResponse.Inventory.class),
            Map.entry(GetClock.class, RpcResponse.Clock.class),
            Map.entry(Ping.class, RpcResponse.Ok.class));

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
    record ToReplica(ReplicaRequest request) implements RpcRequest {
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
    record Execute(OperationRequest request) implements RpcRequest {
        @Override
        public long heapBytes() {
            Operation operation = request.operation();
            return OVERHEAD_BYTES
                    + operation.key().length()
                    + operation.action().valueBytes();
        }

        @Override
        public boolean isRead() {
            return request.operation().isRead() || request.operation().action() instanceof TransactionStep.Inspect;
        }
    }

    /** Asks for the newest chosen cluster map that the receiver knows. */
    record GetMap() implements RpcRequest {}

    /** Asks for the newest lineage that the receiver has seen of the database with this identity. */
    record GetLineage(UUID identity) implements RpcRequest {}

    /**
     * Reports that an operator has declared these workers lost. The receiver's lineage check stops waiting for them.
     */
    record DeclareLost(UUID cluster, List<UUID> workers) implements RpcRequest {}

    /** Asks the receiver to lead a partition whose leader has stepped down for it. */
    record TakeLeadership(int partition) implements RpcRequest {}

    /** Asks the leader to hand a partition to another worker, without leaving any operation's outcome unknown. */
    record TransferLeadership(int partition, int targetWorker) implements RpcRequest {}

    /** Asks for a page of keys, in key order. Only leaders that have verified their stored rows can answer. */
    record ListKeys(LaneQuery query) implements RpcRequest {}

    record Mark(SnapshotMark mark) implements RpcRequest {}

    /** Asks for the row that the receiver stores for a key. The row may not be the chosen one. */
    record GetStoredRow(int partition, Bytes key) implements RpcRequest {}

    /** Asks for a page of the keys that a lane stores, in key order. The rows may not be the chosen ones. */
    record ListStoredKeys(Bytes after, int limit, boolean includeValues) implements RpcRequest {}

    /**
     * Asks for changes in the partitions that a lane leads. The lane waits for a change or until the poll times out.
     */
    record PollChanges(ChangePoll poll) implements RpcRequest {}

    /** A step of a backup or a restore, for the leader of one partition. */
    record Backup(BackupRequest request) implements RpcRequest {
        /** Each step can be repeated, so a lane without memory for the response may reject it. */
        @Override
        public boolean isRead() {
            return true;
        }
    }

    /** A request of a link between sites, for the leader of one partition. */
    record Link(LinkRequest request) implements RpcRequest {
        @Override
        public boolean isRead() {
            return request instanceof LinkRequest.Read;
        }
    }

    /** Sends an admin command to the active controller. */
    record RunCommand(AdminCommand command) implements RpcRequest {}

    /** Asks for the receiver's part of a diagnosis. The receiver needs up to a second to measure it. */
    record GetFacts() implements RpcRequest {}

    record GetInventory() implements RpcRequest {}

    record GetClock() implements RpcRequest {}

    record Ping() implements RpcRequest {}
}
