package io.trivet.transport.rpc;

import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.MessageBatch.RequestMessage;
import io.trivet.transport.rpc.MessageBatch.ResponseMessage;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;

/** Passes incoming requests to the endpoint's handler and sends the responses. Sheds expired and excess requests. */
final class RequestDispatcher {
    private final RpcEndpoint endpoint;
    private final RpcHandler handler;
    private final RpcMetrics metrics;
    private final Limit activeRequests;

    RequestDispatcher(RpcEndpoint endpoint, RpcHandler handler) {
        this.endpoint = endpoint;
        this.handler = handler;
        this.metrics = endpoint.metrics();
        this.activeRequests = endpoint.memory()
                .limits()
                .open(LimitName.RPC_RECEIVED_REQUESTS, endpoint.limits().maxActiveRequests());
    }

    /** @param delayMillis how long the request was stuck on its way; this reduces its remaining time */
    void dispatch(MessageBatch.Sender from, RequestMessage call, long delayMillis) {
        long bytes = call.request().heapBytes();
        metrics.add(Count.REQUESTS_RECEIVED);
        long remainingMillis = call.remainingMillis() - delayMillis;
        if (call.request().expires() && remainingMillis <= 0) {
            metrics.add(Count.REQUESTS_EXPIRED);
        } else if (!activeRequests.hasRoom(1)) {
            rejectOverloaded(from, call, activeRequests.refuse());
        } else if (!tryReserve(call.request(), bytes)) {
            rejectOverloaded(from, call, LimitName.MEMORY);
        } else {
            activeRequests.add(1);
            callHandler(from, withLocalDeadline(call.request(), remainingMillis))
                    .onComplete(result -> {
                        activeRequests.release(1);
                        endpoint.memory().release(bytes);
                        respond(from, call, result);
                    });
        }
    }

    /**
     * Tiny requests from a leader are admitted even if the budget is full. Otherwise a busy replica would look dead.
     */
    private boolean tryReserve(RpcRequest<?> request, long bytes) {
        boolean fromLeader = request instanceof RpcRequest.ToReplica;
        if (fromLeader && bytes <= SendQueue.TINY_BYTES) {
            endpoint.memory().reserve(bytes);
            return true;
        }
        Priority priorityIfLarge = fromLeader ? Priority.TRANSFER : Priority.OPERATION;
        return endpoint.memory().tryReserve(bytes, bytes > SendQueue.TINY_BYTES ? priorityIfLarge : Priority.SMALL);
    }

    private RpcRequest<?> withLocalDeadline(RpcRequest<?> request, long remainingMillis) {
        if (!(request instanceof RpcRequest.Execute execute)) {
            return request;
        }
        OperationRequest sent = execute.request();
        long deadline = endpoint.scheduler().nowMillis() + remainingMillis;
        return new RpcRequest.Execute(new OperationRequest(
                sent.partition(),
                sent.operation(),
                sent.mayBeDuplicate(),
                sent.failover(),
                deadline,
                sent.mapVersion()));
    }

    private Future<RpcResponse> callHandler(MessageBatch.Sender from, RpcRequest<?> request) {
        try {
            return handler.handle(from, request);
        } catch (RuntimeException bug) {
            endpoint.reportBug(bug);
            return Future.failedFuture(bug);
        }
    }

    private void respond(MessageBatch.Sender from, RequestMessage call, AsyncResult<RpcResponse> result) {
        if (result.succeeded()) {
            boolean sent = endpoint.respond(from, new ResponseMessage(call.correlationId(), result.result()));
            // Only a read can still be rejected. A write has already taken effect.
            if (!sent && call.request().isRead()) {
                rejectOverloaded(from, call, endpoint.memoryLimitFor(from));
            }
            return;
        }
        metrics.add(Count.REQUESTS_FAILED);
        if (call.request().expires()) {
            fail(from, call, String.valueOf(result.cause().getMessage()));
        }
    }

    /**
     * A gateway learns that its operation was not executed. A leader retries by itself, so it gets a response only if
     * that frees the memory of its rows.
     */
    private void rejectOverloaded(MessageBatch.Sender from, RequestMessage call, LimitName limit) {
        if (call.request() instanceof RpcRequest.Execute) {
            OperationResponse overloaded = new OperationResponse(Rejected.overloaded(limit), 0);
            endpoint.respond(from, new ResponseMessage(call.correlationId(), new RpcResponse.Executed(overloaded)));
        } else if (call.request().expires() || call.request().retainedBytes() > 0) {
            fail(from, call, limit.reached());
        }
    }

    private void fail(MessageBatch.Sender from, RequestMessage call, String reason) {
        endpoint.respond(from, new ResponseMessage(call.correlationId(), new RpcResponse.Failed(reason)));
    }
}
