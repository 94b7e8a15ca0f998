package io.trivet.transport.rpc;

import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Promise;

/** A question of this desk that waits for its answer. */
final class PendingRequest {
    private final long correlationId;
    private final RpcChannel channel;
    private final RpcRequest request;
    private final long deadlineMillis;
    private final Promise<RpcResponse> promise = Promise.promise();
    private int bytes;

    PendingRequest(long correlationId, RpcChannel channel, RpcRequest request, long deadlineMillis) {
        this.correlationId = correlationId;
        this.channel = channel;
        this.request = request;
        this.deadlineMillis = deadlineMillis;
    }

    long correlationId() {
        return correlationId;
    }

    RpcChannel channel() {
        return channel;
    }

    RpcRequest request() {
        return request;
    }

    /** When whoever asked stops waiting, on this process' clock. */
    long deadlineMillis() {
        return deadlineMillis;
    }

    Promise<RpcResponse> promise() {
        return promise;
    }

    /** How many it took in its parcel. */
    int bytes() {
        return bytes;
    }

    void setBytes(int bytes) {
        this.bytes = bytes;
    }
}
