package io.trivet.transport.rpc;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import java.util.List;
import java.util.Optional;

/**
 * All that one desk says to another at the end of a turn of its event loop.
 *
 * @param sentAtMillis milliseconds of the sender's monotonic clock
 */
public record MessageBatch(Sender from, long sentAtMillis, List<Message> messages) {
    boolean hasResponses() {
        for (Message message : messages) {
            if (message instanceof ResponseMessage) {
                return true;
            }
        }
        return false;
    }

    /** A question or a response. */
    public sealed interface Message {
        /** Told by the asking desk; the response names it again. */
        long correlationId();
    }

    /** @param remainingMillis milliseconds that were left at sending; means nothing for a question that does not expire */
    public record RequestMessage(long correlationId, long remainingMillis, RpcRequest request) implements Message {}

    public record ResponseMessage(long correlationId, RpcResponse response) implements Message {}

    /**
     * Whom a parcel came from.
     *
     * @param address to which answers go
     */
    public record Sender(String address, SenderState state) {}

    /**
     * What a process says of itself in each parcel.
     *
     * @param lineage of its database, as far as it is durable; none but a worker has one
     * @param mapVersion of the newest map that it has seen
     */
    public record SenderState(Optional<DatabaseLineage> lineage, long mapVersion) {
        public static final SenderState NONE = new SenderState(Optional.empty(), 0);
    }
}
