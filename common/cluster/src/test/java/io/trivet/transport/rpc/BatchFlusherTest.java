package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.trivet.transport.rpc.RpcMetrics.Count;
import org.junit.jupiter.api.Test;

/** Tests that messages linger while an earlier request to the same address is unanswered. */
class BatchFlusherTest {
    private static final int LINGER = 8;
    private static final RpcLimits LIMITS =
            new RpcLimits(100, 100, 1 << 20, 10, 100, new RpcLimits.Intervals(LINGER, 50));

    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestNode localNode = network.addNode("w1", LIMITS);
    private final RpcTestNode remoteNode = network.addNode("w2");
    private final ManualHandler handler = new ManualHandler();
    private final RpcTestEndpoint caller = localNode.openEndpoint("lane0", handler);

    @Test
    void lingeringMessagesLeaveInOneBatchWhenTheResponseArrives() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        caller.send(other, RpcFixtures.stored("first"));
        network.advance(1);
        send(other, 3);
        handler.responses.get(0).complete(RpcFixtures.found("first"));
        network.advance(LINGER / 2);

        assertEquals(2, caller.count(Count.BATCHES_SENT));
        assertEquals(4, other.count(Count.REQUESTS_RECEIVED));
    }

    @Test
    void messagesLingerOnlyBrieflyWithoutAResponse() {
        RpcTestEndpoint other = remoteNode.openEndpoint("lane0", handler);
        caller.send(other, RpcFixtures.stored("never answered"));
        network.advance(1);
        send(other, 3);
        network.advance(LINGER + 1);

        assertEquals(4, other.count(Count.REQUESTS_RECEIVED));
    }

    /** Sends each request in its own turn of the event loop. */
    private void send(RpcTestEndpoint other, int times) {
        for (int i = 0; i < times; i++) {
            caller.send(other, RpcFixtures.stored("key" + i));
            network.advance(0);
        }
    }
}
