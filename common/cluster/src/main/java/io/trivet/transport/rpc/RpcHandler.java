package io.trivet.transport.rpc;

import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;

/** Answers the requests that arrive at an endpoint. It runs, and must complete its futures, on that event loop. */
@FunctionalInterface
public interface RpcHandler {
    /**
     * A failed future reaches the caller as {@link RpcResponse.Failed}. The exception is {@link RpcRequest.ToReplica},
     * which gets no response if it fails.
     */
    Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest<?> request);

    /** Called when a batch with responses arrives from another node, before any of them is delivered. */
    default void onResponseBatch(MessageBatch.Sender from) {}
}
