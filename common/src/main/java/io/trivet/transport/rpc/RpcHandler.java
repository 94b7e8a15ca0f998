package io.trivet.transport.rpc;

import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;

/** Whoever sits at a desk. Called on the desk's event loop, and completes what it returns there. */
@FunctionalInterface
public interface RpcHandler {
    /**
     * Answers a question. A failure is told to whoever asked as {@link RpcResponse.Failed}; but to a leader's question
     * of a member nothing is said then.
     */
    Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest request);

    /** A parcel with answers has come from another process; called before any of them is handed over. */
    default void onResponseBatch(MessageBatch.Sender from) {}
}
