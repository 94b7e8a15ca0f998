package io.trivet.bus;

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
public sealed interface Question {
    /** The size of the objects that a question takes while it is being answered, without keys and values. */
    int OVERHEAD = 400;

    /** Whether this kind of response answers it; a response that does not is dropped. */
    boolean isAnsweredBy(Response response);

    /** Whether it is to be dropped when its time is over before it is taken up. */
    default boolean expires() {
        return true;
    }

    /** The memory that the question takes while it is being answered. */
    default long heapBytes() {
        return OVERHEAD;
    }

    /** The memory that the asking node holds until the answer arrives, unless a client's request counts it. */
    default long retainedBytes() {
        return 0;
    }

    /** Whether it reads keys for a client and changes nothing. */
    default boolean isRead() {
        return this instanceof Listing || this instanceof Stored || this instanceof StoredPage || this instanceof Watch;
    }

    /** A leader asks a member. It has no deadline: members answer whenever they can. */
    record OfMember(ReplicaRequest request) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.OfMember member && fits(member.answer());
        }

        @Override
        public boolean expires() {
            return false;
        }

        @Override
        public long heapBytes() {
            long bytes = OVERHEAD;
            if (request instanceof ReplicaRequest.Accept accept) {
                for (Row.Entry entry : accept.entries()) {
                    bytes += OVERHEAD
                            + entry.key().length()
                            + entry.row().state().content().length();
                }
            }
            return bytes;
        }

        @Override
        public long retainedBytes() {
            return heapBytes() - OVERHEAD;
        }

        /** One answer for each row, or key, that was asked about. */
        private boolean fits(ReplicaResponse answer) {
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
    record Operate(OperationRequest perform) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Operated;
        }

        @Override
        public long heapBytes() {
            Operation operation = perform.operation();
            return OVERHEAD
                    + operation.key().length()
                    + (operation.action() instanceof Operation.Action.Put put
                            ? put.value().length()
                            : 0);
        }

        @Override
        public boolean isRead() {
            return perform.operation().isRead();
        }
    }

    /** Which is the newest map that you have seen chosen? */
    record NewestMap() implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Map;
        }
    }

    /** How far has the database of this identity lived, as far as you have seen? */
    record Testify(UUID identity) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Testimony;
        }
    }

    /** An operator has given these workers of this cluster up: do not wait for their word before you serve. */
    record GivenUp(UUID cluster, List<UUID> workers) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Ok;
        }
    }

    /** Take this partition over: it has been yielded to you. */
    record Lead(int partition) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Ok;
        }
    }

    /** Hand this partition over to another worker, nothing unknown. */
    record Yield(int partition, int to) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Ok;
        }
    }

    /**
     * Which keys are there in these partitions, in key order after a key? Asked of verified leaders.
     *
     * @param values whether the values are wanted too
     */
    record Listing(List<Integer> partitions, Bytes prefix, Bytes after, int limit, boolean values) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Listed;
        }
    }

    /** Which row do you store under this key, chosen or not? */
    record Stored(int partition, Bytes key) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Found;
        }
    }

    /** Which keys does this lane store, in key order after a key, chosen or not? */
    record StoredPage(Bytes after, int limit, boolean values) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Listed;
        }
    }

    /** What has changed in partitions that this lane leads? Answered when something has, or the time is over. */
    record Watch(ChangePoll poll) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Watched;
        }
    }

    /** An operator's order, for the controller that keeps the map. */
    record CarryOut(AdminCommand order) implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Ordered;
        }
    }

    /** Are you there? */
    record Ping() implements Question {
        @Override
        public boolean isAnsweredBy(Response response) {
            return response instanceof Response.Ok;
        }
    }
}
