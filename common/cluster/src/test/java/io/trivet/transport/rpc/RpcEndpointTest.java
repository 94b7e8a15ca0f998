package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import io.vertx.core.impl.future.FutureBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RpcEndpointTest {
    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestNode localNode = network.addNode("w1");
    private final RpcTestNode remoteNode = network.addNode("w2");
    private final ManualHandler handler = new ManualHandler();
    private final RpcTestEndpoint caller = localNode.openEndpoint("lane0", handler);

    // ---------------------------------------------------------------- batches

    @Test
    void theMessagesOfOneTurnShareABatch() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        List<Future<RpcResponse>> responses = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            responses.add(caller.send(other, RpcFixtures.stored("key" + i)));
        }
        network.advance(10);

        for (int i = 0; i < 100; i++) {
            assertEquals(RpcFixtures.found("key" + i), responses.get(i).result());
        }
        assertEquals(2, network.batches.size());
        assertEquals(1, other.count(Count.BATCHES_RECEIVED));
        assertEquals(network.batches.get(0).length(), other.count(Count.BYTES_RECEIVED));
    }

    @Test
    void largeMessagesGetTheirOwnBatches() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        List<Future<RpcResponse>> responses = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            responses.add(caller.send(other, RpcFixtures.accept(100_000)));
        }
        network.advance(10);

        assertTrue(responses.stream().allMatch(Future::succeeded));
        assertEquals(
                30,
                network.batches.stream()
                        .filter(BatchChunk::isChunk)
                        .map(chunk -> BatchChunk.decode(chunk).batchId())
                        .distinct()
                        .count());
    }

    @Test
    void eachBatchCarriesTheSenderState() {
        DatabaseLineage lineage = new DatabaseLineage(new UUID(1, 2), 3, 4, 5);
        MessageBatch.SenderState state = new MessageBatch.SenderState(Optional.of(lineage), 7);
        caller.senderState = () -> state;
        remoteNode.openEndpoint("lane0", handler);
        caller.send(remoteNode.address("lane0"), new RpcRequest.Ping());
        network.advance(10);

        assertEquals(List.of(new MessageBatch.Sender(caller.address(), state)), handler.senders);
    }

    @Test
    void reportsTheSenderStateBeforeTheResponses() {
        DatabaseLineage lineage = new DatabaseLineage(new UUID(1, 2), 3, 4, 5);
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        MessageBatch.SenderState state = new MessageBatch.SenderState(Optional.of(lineage), 7);
        other.senderState = () -> state;
        List<Integer> reportedSenders = new ArrayList<>();
        caller.send(other, new RpcRequest.Ping()).onSuccess(ok -> reportedSenders.add(handler.responders.size()));
        other.send(caller, new RpcRequest.Ping());
        network.advance(10);

        assertEquals(List.of(1), reportedSenders);
        assertEquals(List.of(new MessageBatch.Sender(other.address(), state)), handler.responders);
    }

    // ---------------------------------------------------------------- missing responses

    @Test
    void aRequestTimesOutAndItsLateResponseIsDropped() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        Future<RpcResponse> response = caller.send(other, new RpcRequest.Ping());
        network.advance(RpcTestEndpoint.TIMEOUT_MILLIS - 1);
        assertFalse(response.isComplete());
        network.advance(RpcLimits.DEFAULT.intervals().timeoutCheckMillis() + 1);
        assertInstanceOf(RpcException.NoResponse.class, response.cause());

        handler.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(10);

        assertEquals(1, caller.count(Count.RESPONSES_UNEXPECTED));
        assertEquals(1, caller.count(Count.REQUESTS_UNANSWERED));
    }

    @Test
    void noTimerRunsWithoutPendingRequests() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        caller.send(other, new RpcRequest.Ping());
        network.advance(RpcTestEndpoint.TIMEOUT_MILLIS);

        assertEquals(0, network.time.waiting());
    }

    @Test
    void aHandlerFailureReachesTheCaller() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::alwaysFail);
        Future<RpcResponse> response = caller.send(other, new RpcRequest.GetMap());
        network.advance(10);

        assertInstanceOf(RpcException.RemoteFailure.class, response.cause());
        assertEquals("the store is unavailable", response.cause().getMessage());
    }

    /** The receiver may no longer be the replica that the leader addressed. Only silence is always correct. */
    @Test
    void aFailedReplicaRequestGetsNoResponse() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::alwaysFail);
        Future<RpcResponse> response = caller.send(other, RpcFixtures.confirm());
        network.advance(10);

        assertFalse(response.isComplete());
        assertEquals(1, other.count(Count.REQUESTS_FAILED));
        assertEquals(1, network.batches.size());
    }

    @Test
    void dropsAResponseThatDoesNotMatchItsRequest() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        Future<RpcResponse> map = caller.send(other, new RpcRequest.GetMap());
        Future<RpcResponse> accepted = caller.send(other, RpcFixtures.accept(1));
        network.advance(10);
        handler.responses.get(0).complete(new RpcResponse.Ok());
        handler.responses.get(1).complete(new RpcResponse.FromReplica(new ReplicaResponse.Accepted(List.of())));
        network.advance(10);

        assertFalse(map.isComplete() || accepted.isComplete());
        assertEquals(2, caller.count(Count.RESPONSES_UNEXPECTED));
    }

    @Test
    void dropsAResponseFromAnotherAddress() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::neverRespond);
        Future<RpcResponse> response = caller.send(other, new RpcRequest.Ping());
        MessageBatch.Sender stranger =
                new MessageBatch.Sender(EventBusAddresses.remote("w3", "s1", "lane0"), MessageBatch.SenderState.NONE);
        MessageBatch forged =
                new MessageBatch(stranger, 1, List.of(new MessageBatch.ResponseMessage(1, new RpcResponse.Ok())));
        caller.endpoint().receive(MessageBatchCodecTest.encode(forged));

        assertFalse(response.isComplete());
        assertEquals(1, caller.count(Count.RESPONSES_UNEXPECTED));
    }

    // ---------------------------------------------------------------- deadlines

    @Test
    void convertsTheDeadlineToTheReceiversClock() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        caller.send(other, RpcFixtures.put(caller.time.nowMillis() + 300));
        network.advance(1);

        RpcRequest.Execute arrived = (RpcRequest.Execute) handler.requests.get(0);
        assertEquals(other.time.nowMillis() + 300, arrived.request().deadlineMillis());
        assertEquals(RpcFixtures.put(arrived.request().deadlineMillis()), arrived);
    }

    @Test
    void anExpiredOperationIsNotSent() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        Future<RpcResponse> response = caller.send(other, RpcFixtures.put(caller.time.nowMillis()));
        network.advance(10);

        assertInstanceOf(RpcException.NotSent.class, response.cause());
        assertEquals(0, network.batches.size());
    }

    // ---------------------------------------------------------------- exceptions in callbacks

    @Test
    void aThrowingHandlerDoesNotAffectOtherRequests() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", (from, request) -> {
            if (request instanceof RpcRequest.Ping) {
                throw new IllegalStateException("a bug");
            }
            return RpcFixtures.respondAtOnce(from, request);
        });
        Future<RpcResponse> broken = caller.send(other, new RpcRequest.Ping());
        Future<RpcResponse> fine = caller.send(other, RpcFixtures.stored("key"));
        network.advance(10);

        assertEquals("a bug", broken.cause().getMessage());
        assertEquals(RpcFixtures.found("key"), fine.result());
        assertEquals(1, network.bugs.size());
        assertEquals(1, other.count(Count.INTERNAL_ERRORS));
    }

    @Test
    void aThrowingCallbackDoesNotAffectOtherResponses() {
        FutureBase.exceptionHandler(Thread.currentThread(), bug -> network.bugs.add((Exception) bug));
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        caller.send(other, new RpcRequest.Ping()).onComplete(response -> {
            throw new IllegalStateException("a bug");
        });
        Future<RpcResponse> fine = caller.send(other, RpcFixtures.stored("key"));
        network.advance(10);

        assertTrue(fine.succeeded());
        assertEquals(1, network.bugs.size());
    }

    @Test
    void anEncodingFailureDoesNotAffectTheRestOfTheBatch() {
        FutureBase.exceptionHandler(Thread.currentThread(), bug -> network.bugs.add((Exception) bug));
        RpcTestEndpoint other = remoteNode.openEndpoint(
                "lane0",
                (from, request) -> request instanceof RpcRequest.GetMap
                        ? Future.succeededFuture(new RpcResponse.NewestMap(null))
                        : RpcFixtures.respondAtOnce(from, request));
        Future<RpcResponse> before = caller.send(other, RpcFixtures.stored("a"));
        assertThrows(NullPointerException.class, () -> caller.send(other, new RpcRequest.GetLineage(null)));
        caller.send(other, new RpcRequest.GetMap());
        Future<RpcResponse> after = caller.send(other, RpcFixtures.stored("b"));
        network.advance(10);

        assertEquals(RpcFixtures.found("a"), before.result());
        assertEquals(RpcFixtures.found("b"), after.result());
        assertEquals(1, network.bugs.size());
        assertEquals(1, caller.endpoint().pendingCount());
    }

    @Test
    void aThrowingStateSupplierDoesNotAffectOtherBatches() {
        localNode.openEndpoint("lane1", handler);
        caller.senderState = () -> {
            throw new IllegalStateException("a bug");
        };
        caller.send(remoteNode.address("lane0"), new RpcRequest.Ping());
        caller.send(EventBusAddresses.local("lane1"), new RpcRequest.Ping());
        network.advance(10);

        assertEquals(1, handler.requests.size());
        assertEquals(1, network.bugs.size());
    }

    // ---------------------------------------------------------------- lifecycle

    @Test
    void endpointNamesAreUnique() {
        assertThrows(IllegalStateException.class, () -> localNode.openEndpoint("lane0", handler));
    }
}
