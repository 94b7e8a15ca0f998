package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

class LocalDeliveryTest {
    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestNode node = network.addNode("w1");
    private final ManualHandler handler = new ManualHandler();
    private final RpcTestEndpoint caller = node.openEndpoint("main", RpcFixtures::respondAtOnce);
    private final RpcTestEndpoint lane = node.openEndpoint("lane0", handler);

    @Test
    void passesObjectsWithoutEncoding() {
        RpcRequest<?> request = RpcFixtures.accept(10);
        Future<RpcResponse> result = caller.send(EventBusAddresses.local("lane0"), request);
        network.advance(1);
        RpcResponse response = RpcFixtures.responseTo(request);
        handler.responses.get(0).complete(response);
        network.advance(1);

        assertSame(request, handler.requests.get(0));
        assertSame(response, result.result());
        assertEquals(0, network.batches.size());
    }

    @Test
    void deliversLocallyToItsOwnEventBusAddress() {
        Future<RpcResponse> result = caller.send(lane, new RpcRequest.Ping());
        network.advance(1);
        handler.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(1);

        assertTrue(result.succeeded());
        assertEquals(0, network.batches.size());
    }

    @Test
    void noSessionIsNeeded() {
        node.disconnect();
        network.advance(1);
        Future<RpcResponse> result = caller.send(EventBusAddresses.local("main"), new RpcRequest.Ping());
        network.advance(1);

        assertTrue(result.succeeded());
    }

    @Test
    void aRequestToItselfIsAnsweredAtTheEndOfTheTurn() {
        Future<RpcResponse> result = caller.send(EventBusAddresses.local("main"), RpcFixtures.stored("key"));
        assertEquals(0, caller.count(Count.REQUESTS_RECEIVED));
        network.advance(0);

        assertEquals(RpcFixtures.found("key"), result.result());
    }

    @Test
    void aRequestToAnUnknownEndpointIsNotSent() {
        Future<RpcResponse> result = caller.send(EventBusAddresses.local("lane7"), new RpcRequest.Ping());

        assertInstanceOf(RpcException.NotSent.class, result.cause());
    }

    @Test
    void keepsTheDeadlineOfAnOperation() {
        RpcRequest.Execute put = RpcFixtures.put(caller.time.nowMillis() + 300);
        caller.send(EventBusAddresses.local("lane0"), put);
        network.advance(1);

        assertEquals(put, handler.requests.get(0));
    }

    @Test
    void dropsExpiredOperations() {
        lane.time.pause(network.time.now() + 500);
        caller.send(EventBusAddresses.local("lane0"), RpcFixtures.put(caller.time.nowMillis() + 300));
        caller.send(EventBusAddresses.local("lane0"), RpcFixtures.confirm());
        network.advance(600);

        assertEquals(1, handler.requests.size());
        assertEquals(1, lane.count(Count.REQUESTS_EXPIRED));
    }

    @Test
    void reportsTheSenderStateOnlyForRemoteResponses() {
        ManualHandler listener = new ManualHandler();
        RpcTestEndpoint gateway = node.openEndpoint("lane1", listener);
        Future<RpcResponse> result = gateway.send(EventBusAddresses.local("main"), new RpcRequest.Ping());
        network.advance(1);

        assertTrue(result.succeeded());
        assertTrue(listener.responders.isEmpty());
    }
}
