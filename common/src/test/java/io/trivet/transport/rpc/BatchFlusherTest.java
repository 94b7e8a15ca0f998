package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.trivet.transport.rpc.RpcMetrics.Count;
import org.junit.jupiter.api.Test;

/** What is said to an address that owes an answer gathers for a while. */
class BatchFlusherTest {
    private static final int LINGER = 8;
    private static final RpcLimits SETTINGS =
            new RpcLimits(100, 100, 1 << 20, 10, 100, new RpcLimits.Intervals(LINGER, 50));

    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestNode here = network.addNode("w1", SETTINGS);
    private final RpcTestNode there = network.addNode("w2");
    private final ManualHandler patient = new ManualHandler();
    private final RpcTestEndpoint asker = here.openEndpoint("lane0", patient);

    @Test
    void whatComesUpWhileAnAnswerIsDueGoesInOneParcelWhenItHasCome() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        asker.send(other, RpcFixtures.stored("first"));
        network.advance(1);
        ask(other, 3);
        patient.responses.get(0).complete(RpcFixtures.found("first"));
        network.advance(LINGER / 2);

        assertEquals(2, asker.count(Count.PARCELS_SENT));
        assertEquals(4, other.count(Count.QUESTIONS));
    }

    @Test
    void nothingIsKeptForLongBecauseAnAnswerIsDue() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        asker.send(other, RpcFixtures.stored("never answered"));
        network.advance(1);
        ask(other, 3);
        network.advance(LINGER + 1);

        assertEquals(4, other.count(Count.QUESTIONS));
    }

    /** Each in a turn of its own. */
    private void ask(RpcTestEndpoint other, int times) {
        for (int i = 0; i < times; i++) {
            asker.send(other, RpcFixtures.stored("key" + i));
            network.advance(0);
        }
    }
}
