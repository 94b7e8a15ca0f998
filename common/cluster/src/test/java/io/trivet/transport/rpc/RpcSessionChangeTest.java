package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Tests requests when the caller or the receiver leaves the cluster. */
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
}
