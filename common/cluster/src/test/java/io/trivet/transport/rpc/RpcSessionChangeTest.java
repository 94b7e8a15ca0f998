package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests requests while the session of the caller or the receiver changes. */
class RpcSessionChangeTest {
    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestNode localNode = network.addNode("w1");
    private final RpcTestNode remoteNode = network.addNode("w2");
    private final ManualHandler handler = new ManualHandler();
    private final RpcTestEndpoint caller = localNode.openEndpoint("lane0", handler);

    @Test
    void aRequestIsNotSentWithoutASession() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        localNode.disconnect();
        Future<RpcResponse> response = caller.send(other, new RpcRequest.Ping());
        network.advance(10);

        assertInstanceOf(RpcException.NotSent.class, response.cause());
        assertEquals(0, network.batches.size());
        assertEquals(0, caller.endpoint().pendingCount());
    }

    @Test
    void requestsFailAtOnceWhenTheReceiversSessionEnds() {
        RpcTestNode third = network.addNode("w3");
        Future<RpcResponse> gone =
                caller.send(remoteNode.openEndpoint("lane0", RpcFixtures::neverRespond), new RpcRequest.Ping());
        Future<RpcResponse> other =
                caller.send(third.openEndpoint("lane0", RpcFixtures::neverRespond), new RpcRequest.Ping());
        network.advance(10);
        localNode.registry.forgetSession("w2", remoteNode.session());
        network.advance(1);

        assertInstanceOf(RpcException.NoResponse.class, gone.cause());
        assertFalse(other.isComplete());
        assertEquals(1, caller.endpoint().pendingCount());
    }

    @Test
    void onlyLocalRequestsSurviveTheEndOfTheCallersSession() {
        ManualHandler neighbour = new ManualHandler();
        localNode.openEndpoint("lane1", neighbour);
        Future<RpcResponse> far =
                caller.send(remoteNode.openEndpoint("lane0", RpcFixtures::neverRespond), new RpcRequest.Ping());
        Future<RpcResponse> near = caller.send(EventBusAddresses.local("lane1"), new RpcRequest.Ping());
        network.advance(10);
        localNode.leave();
        network.advance(1);
        neighbour.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(1);

        assertInstanceOf(RpcException.NoResponse.class, far.cause());
        assertTrue(near.succeeded());
    }

    @Test
    void aResponseGoesToTheSessionThatSentTheRequest() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        caller.send(other, new RpcRequest.Ping());
        network.advance(10);
        localNode.leave();
        localNode.join("s2");
        handler.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(10);

        assertEquals(List.of(other.address(), EventBusAddresses.remote("w1", "s1", "lane0")), network.addresses);
        assertEquals(EventBusAddresses.remote("w1", "s2", "lane0"), caller.address());
    }

    @Test
    void requestsCarryTheAddressOfTheNewSession() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        localNode.leave();
        localNode.join("s2");
        caller.send(other, new RpcRequest.Ping());
        network.advance(10);

        assertEquals(
                EventBusAddresses.remote("w1", "s2", "lane0"),
                handler.senders.get(0).address());
    }
}
