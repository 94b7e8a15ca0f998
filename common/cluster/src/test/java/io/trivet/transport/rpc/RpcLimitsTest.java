package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.limit.LimitName;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RpcLimitsTest {
    /** Six pending requests, four of them and 10 kB per address, three addresses, four active requests. */
    private static final RpcLimits SMALL = new RpcLimits(6, 4, 10_000, 3, 4, new RpcLimits.Intervals(2, 50));

    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final ManualHandler handler = new ManualHandler();
    private final RpcTestEndpoint caller =
            network.addNode("w1", SMALL).openEndpoint("lane0", RpcFixtures::respondAtOnce);
    private final RpcTestNode remoteNode = network.addNode("w2");

    @Test
    void limitsPendingRequestsPerAddress() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        List<Future<RpcResponse>> responses = send(6, other, new RpcRequest.Ping());

        assertEquals(2, notSent(responses));
        network.advance(10);
        handler.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(10);
        assertFalse(caller.send(other, new RpcRequest.Ping()).failed(), "an answer makes room");
    }

    @Test
    void limitsPendingRequestsPerEndpoint() {
        List<Future<RpcResponse>> responses = send(3, remoteNode.openEndpoint("lane0", handler), new RpcRequest.Ping());
        responses.addAll(send(4, remoteNode.openEndpoint("lane1", handler), new RpcRequest.Ping()));

        assertEquals(1, notSent(responses));
        assertEquals(6, caller.endpoint().pendingCount());
    }

    @Test
    void theLimitForRowsLeavesRoomForOtherRequests() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        send(3, other, RpcFixtures.accept(3_600));

        assertEquals(1, notSent(send(1, other, RpcFixtures.accept(1))));
        assertEquals(0, notSent(send(1, other, RpcFixtures.confirm())));
    }

    @Test
    void aResponsiveReceiverHasAHigherLimit() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        send(1, other, RpcFixtures.confirm());
        network.advance(10);
        handler.responses.get(0).complete(RpcFixtures.responseTo(RpcFixtures.confirm()));
        network.advance(10);
        assertEquals(0, notSent(send(3, other, RpcFixtures.accept(9_000))));
        send(1, other, RpcFixtures.accept(25_000));
        Future<RpcResponse> one = send(1, other, RpcFixtures.accept(1)).get(0);
        assertTrue(((RpcException.NotSent) one.cause()).limit().isPresent());
        RpcTestEndpoint silent = remoteNode.openEndpoint("lane1", handler);
        send(1, silent, RpcFixtures.accept(25_000));
        assertFalse(((RpcException.NotSent)
                        send(1, silent, RpcFixtures.accept(1)).get(0).cause())
                .limit()
                .isPresent());
    }

    @Test
    void sendsNothingAboveTwiceTheByteLimit() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        send(1, other, RpcFixtures.accept(25_000));

        assertEquals(1, notSent(send(1, other, RpcFixtures.confirm())));
    }

    @Test
    void aResponseOrTheEndOfTheSessionMakesRoomForRows() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        send(1, other, RpcFixtures.accept(25_000));
        network.advance(10);
        handler.responses.get(0).complete(RpcFixtures.responseTo(RpcFixtures.accept(1)));
        network.advance(10);
        assertEquals(0, notSent(send(1, other, RpcFixtures.accept(25_000))));

        caller.endpoint().forget(other.address());
        assertEquals(0, notSent(send(1, other, RpcFixtures.accept(25_000))));
    }

    @Test
    void limitsTheBytesSentToAFrozenNode() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        send(1, other, RpcFixtures.confirm());
        network.advance(10);
        handler.responses.get(0).complete(RpcFixtures.responseTo(RpcFixtures.confirm()));
        network.advance(10);
        assertEquals(0, notSent(send(1, other, RpcFixtures.confirm())), "the receiver is responsive");
        other.time.pause(Long.MAX_VALUE / 2);
        for (int i = 0; i < 1_000; i++) {
            caller.endpoint().send(other.address(), RpcFixtures.accept(500), 10_000);
            network.advance(1);
        }
        long bytes = network.batches.stream().mapToLong(batch -> batch.length()).sum();

        assertTrue(bytes < 4 * SMALL.maxPendingBytes() + 1_000, "bytes sent: " + bytes);
        assertEquals(
                0,
                notSent(send(1, remoteNode.openEndpoint("lane1", handler), RpcFixtures.accept(500))),
                "other addresses are not affected");
    }

    @Test
    void limitsAddressesAndEvictsIdleOnes() {
        for (int i = 0; i < 10; i++) {
            Future<RpcResponse> response =
                    caller.send(remoteNode.openEndpoint("lane" + i, RpcFixtures::respondAtOnce), new RpcRequest.Ping());
            network.advance(10);
            assertTrue(response.succeeded());
        }
        List<Future<RpcResponse>> responses = new ArrayList<>();
        for (int i = 10; i < 14; i++) {
            responses.addAll(
                    send(1, remoteNode.openEndpoint("lane" + i, RpcFixtures::neverRespond), new RpcRequest.Ping()));
        }
        assertEquals(1, notSent(responses));
    }

    @Test
    void rejectsExcessRequestsAccordingToTheirType() {
        RpcTestNode busyNode = network.addNode("w3", SMALL);
        RpcTestEndpoint busy = busyNode.openEndpoint("lane0", handler);
        RpcTestEndpoint gateway = remoteNode.openEndpoint("main", RpcFixtures::respondAtOnce);
        for (int i = 0; i < 4; i++) {
            gateway.send(busy, new RpcRequest.Ping());
        }
        Future<RpcResponse> operation = gateway.send(busy, RpcFixtures.put(gateway.time.nowMillis() + 500));
        Future<RpcResponse> toReplica = gateway.send(busy, RpcFixtures.confirm());
        Future<RpcResponse> other = gateway.send(busy, new RpcRequest.GetMap());
        network.advance(10);

        RpcResponse.Executed executed = (RpcResponse.Executed) operation.result();
        assertEquals(
                Rejected.overloaded(LimitName.RPC_RECEIVED_REQUESTS),
                executed.response().outcome());
        assertFalse(toReplica.isComplete());
        assertInstanceOf(RpcException.RemoteFailure.class, other.cause());
        assertEquals(3, busyNode.memory.limits().refusals(LimitName.RPC_RECEIVED_REQUESTS));
        assertEquals(4, handler.requests.size());
    }

    @Test
    void limitsTheMemoryOfActiveRequests() {
        RpcTestEndpoint busy = network.addNode("w3", SMALL, 24_000).openEndpoint("lane0", handler);
        RpcTestEndpoint leader = remoteNode.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        for (int i = 0; i < 3; i++) {
            leader.send(busy, RpcFixtures.accept(9_000));
            network.advance(10);
        }
        assertEquals(2, handler.requests.size());

        handler.responses.forEach(response -> response.complete(RpcFixtures.responseTo(RpcFixtures.accept(1))));
        leader.send(busy, RpcFixtures.accept(9_000));
        network.advance(10);
        assertEquals(3, handler.requests.size());
    }

    private List<Future<RpcResponse>> send(int times, RpcTestEndpoint other, RpcRequest<?> request) {
        List<Future<RpcResponse>> responses = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            responses.add(caller.send(other, request));
        }
        return responses;
    }

    private static long notSent(List<Future<RpcResponse>> responses) {
        return responses.stream()
                .filter(response -> response.cause() instanceof RpcException.NotSent)
                .count();
    }
}
