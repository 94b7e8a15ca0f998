package io.trivet.transport.rpc;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import java.util.List;
import java.util.Optional;

/**
 * The requests and responses that travel together from one endpoint to another.
 *
 * @param sentAtMillis the time on the sender's monotonic clock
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

    public sealed interface Message {
        /** The caller chooses this id, and the response repeats it. */
        long correlationId();
    }

    /** @param remainingMillis the time left when the request was sent; ignored for requests that do not expire */
    public record RequestMessage(long correlationId, long remainingMillis, RpcRequest<?> request) implements Message {}

    public record ResponseMessage(long correlationId, RpcResponse response) implements Message {}

    /** The origin of a batch. Responses go to its address. */
    public record Sender(String address, SenderState state) {}

    /**
     * The state that a node includes in every batch.
     *
     * @param lineage the durable lineage of a worker's database; empty for a controller
     * @param mapVersion the newest cluster map version that the node has seen
     */
    public record SenderState(Optional<DatabaseLineage> lineage, long mapVersion) {
        public static final SenderState NONE = new SenderState(Optional.empty(), 0);
    }
}
