package io.trivet.transport.message;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.watch.ChangePoll;
import java.util.List;
import java.util.UUID;

/** What one desk asks of another. */
public sealed interface RpcRequest {
    /** The size of the objects that a question takes while it is being answered, without keys and values. */
    int OVERHEAD_BYTES = 400;

    /** Whether this kind of response answers it; a response that does not is dropped. */
    boolean isAnsweredBy(RpcResponse response);

    /** Whether it is to be dropped when its time is over before it is taken up. */
    default boolean expires() {
        return true;
    }

    /** The memory that the question takes while it is being answered. */
    default long heapBytes() {
        return OVERHEAD_BYTES;
    }

    /** The memory that the asking node holds until the answer arrives, unless a client's request counts it. */
    default long retainedBytes() {
        return 0;
    }

    /** Whether it reads keys for a client and changes nothing. */
    default boolean isRead() {
        return this instanceof ListKeys
                || this instanceof GetStoredRow
                || this instanceof ListStoredKeys
                || this instanceof PollChanges;
    }

    /** A leader asks a member. It has no deadline: members answer whenever they can. */
    record ToReplica(ReplicaRequest request) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.FromReplica member && matchesRequest(member.response());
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
                            + entry.row().state().content().length();
                }
            }
            return bytes;
        }

        @Override
        public long retainedBytes() {
            return heapBytes() - OVERHEAD_BYTES;
        }

        /** One answer for each row, or key, that was asked about. */
        private boolean matchesRequest(ReplicaResponse answer) {
            if (answer instanceof ReplicaResponse.Accepted accepted
                    && request instanceof ReplicaRequest.Accept accept) {
                return accepted.stored().size() == accept.entries().size();
            }
            if (answer instanceof ReplicaResponse.Rows rows && request instanceof ReplicaRequest.Read read) {
                return rows.rows().size() == read.keys().size();
            }
            return answer instanceof ReplicaResponse.Confirmed == request instanceof ReplicaRequest.Confirm;
        }
    }

    /** A gateway sends an operation to a worker. The deadline within is on the clock of whoever holds this object. */
    record Execute(OperationRequest request) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.Executed;
        }

        @Override
        public long heapBytes() {
            Operation operation = request.operation();
            return OVERHEAD_BYTES
                    + operation.key().length()
                    + (operation.action() instanceof Operation.Action.Put put
                            ? put.value().length()
                            : 0);
        }

        @Override
        public boolean isRead() {
            return request.operation().isRead();
        }
    }

    /** Which is the newest map that you have seen chosen? */
    record GetMap() implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.NewestMap;
        }
    }

    /** How far has the database of this identity lived, as far as you have seen? */
    record GetLineage(UUID identity) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.Lineage;
        }
    }

    /** An operator has given these workers of this cluster up: do not wait for their word before you serve. */
    record DeclareLost(UUID cluster, List<UUID> workers) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.Ok;
        }
    }

    /** Take this partition over: it has been yielded to you. */
    record TakeLeadership(int partition) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.Ok;
        }
    }

    /** Hand this partition over to another worker, nothing unknown. */
    record TransferLeadership(int partition, int targetWorker) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.Ok;
        }
    }

    /**
     * Which keys are there in these partitions, in key order after a key? Asked of verified leaders.
     *
     * @param includeValues whether the values are wanted too
     */
    record ListKeys(List<Integer> partitions, Bytes prefix, Bytes after, int limit, boolean includeValues)
            implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.KeyPage;
        }
    }

    /** Which row do you store under this key, chosen or not? */
    record GetStoredRow(int partition, Bytes key) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.StoredRow;
        }
    }

    /** Which keys does this lane store, in key order after a key, chosen or not? */
    record ListStoredKeys(Bytes after, int limit, boolean includeValues) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.KeyPage;
        }
    }

    /** What has changed in partitions that this lane leads? Answered when something has, or the time is over. */
    record PollChanges(ChangePoll poll) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.PolledChanges;
        }
    }

    /** An operator's order, for the controller that keeps the map. */
    record RunCommand(AdminCommand command) implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.CommandResult;
        }
    }

    /** Are you there? */
    record Ping() implements RpcRequest {
        @Override
        public boolean isAnsweredBy(RpcResponse response) {
            return response instanceof RpcResponse.Ok;
        }
    }
}
