package io.trivet.transport.rpc;

import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Author;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sample requests and handlers for RPC tests. */
final class RpcFixtures {
    private RpcFixtures() {}

    /** The response is derived from the request, so that tests can detect a mix-up. */
    static Future<RpcResponse> respondAtOnce(MessageBatch.Sender from, RpcRequest<?> request) {
        return Future.succeededFuture(responseTo(request));
    }

    static RpcResponse responseTo(RpcRequest<?> request) {
        if (request instanceof RpcRequest.GetStoredRow stored) {
            return new RpcResponse.StoredRow(Optional.of(row(stored.key().length(), stored.key())));
        }
        if (request instanceof RpcRequest.ToReplica toReplica
                && toReplica.request() instanceof ReplicaRequest.Accept accept) {
            return new RpcResponse.FromReplica(new ReplicaResponse.Accepted(
                    accept.entries().stream().map(entry -> true).toList()));
        }
        if (request instanceof RpcRequest.ToReplica) {
            return new RpcResponse.FromReplica(new ReplicaResponse.Confirmed(List.of()));
        }
        if (request instanceof RpcRequest.Execute) {
            return new RpcResponse.Executed(new OperationResponse(Rejected.notLeader(2), 5));
        }
        return new RpcResponse.Ok();
    }

    static Future<RpcResponse> neverRespond(MessageBatch.Sender from, RpcRequest<?> request) {
        return Promise.<RpcResponse>promise().future();
    }

    static Future<RpcResponse> alwaysFail(MessageBatch.Sender from, RpcRequest<?> request) {
        return Future.failedFuture("the store is unavailable");
    }

    static RpcRequest<?> stored(String key) {
        return new RpcRequest.GetStoredRow(0, Bytes.utf8(key));
    }

    static RpcResponse found(String key) {
        return responseTo(stored(key));
    }

    static RpcRequest<?> confirm() {
        return new RpcRequest.ToReplica(
                new ReplicaRequest.Confirm(List.of(new ReplicaRequest.PartitionBallot(0, Ballot.of(1, 1, 1)))));
    }

    static RpcRequest<?> accept(int bytes) {
        Row row = row(1, Bytes.of(new byte[bytes]));
        return new RpcRequest.ToReplica(
                new ReplicaRequest.Accept(0, Ballot.of(1, 1, 1), List.of(new Row.Entry(Bytes.utf8("key"), row))));
    }

    static RpcRequest.Execute put(long deadline) {
        OperationId id = OperationId.of(1_700_000_000_000L, 1, 1);
        Operation.Action action = new Operation.Action.Put(Bytes.utf8("value"), "text/plain", Operation.Action.NO_TTL);
        Operation operation =
                new Operation(id, Bytes.utf8("key"), action, Precondition.NONE, 1, 2, OperationId.NONE, Author.UNKNOWN);
        return new RpcRequest.Execute(new OperationRequest(0, operation, false, false, deadline, 1));
    }

    static Row row(long step, Bytes value) {
        RowStamp stamp = new RowStamp(Ballot.of(1, 1, 1), step);
        KeyClock clock = KeyClock.of(1);
        KeyState.Content content = new KeyState.Content.Value(value, "text/plain");
        return new Row(
                stamp,
                new KeyState(content, stamp, 1, KeyState.NEVER, 1_700_000_000_000L, clock, RecentOperations.NONE));
    }

    /** Records all requests and lets the test complete their responses. */
    static final class ManualHandler implements RpcHandler {
        final List<RpcRequest<?>> requests = new ArrayList<>();
        final List<MessageBatch.Sender> senders = new ArrayList<>();
        final List<MessageBatch.Sender> responders = new ArrayList<>();
        final List<Promise<RpcResponse>> responses = new ArrayList<>();

        @Override
        public Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest<?> request) {
            requests.add(request);
            senders.add(from);
            responses.add(Promise.promise());
            return responses.get(responses.size() - 1).future();
        }

        @Override
        public void onResponseBatch(MessageBatch.Sender from) {
            responders.add(from);
        }
    }
}
