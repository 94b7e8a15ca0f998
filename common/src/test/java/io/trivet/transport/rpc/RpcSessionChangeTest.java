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

/** What comes and goes while desks talk: sessions, their own and others'. */
class RpcSessionChangeTest {
    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestNode here = network.addNode("w1");
    private final RpcTestNode there = network.addNode("w2");
    private final ManualHandler patient = new ManualHandler();
    private final RpcTestEndpoint asker = here.openEndpoint("lane0", patient);

    @Test
    void withoutASessionAQuestionIsNotSent() {
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        here.disconnect();
        Future<RpcResponse> answer = asker.send(other, new RpcRequest.Ping());
        network.advance(10);

        assertInstanceOf(RpcException.NotSent.class, answer.cause());
        assertEquals(0, network.batches.size());
        assertEquals(0, asker.endpoint().pendingCount());
    }

    @Test
    void whoWaitsForASessionThatIsOverHearsSoAtOnce() {
        RpcTestNode third = network.addNode("w3");
        Future<RpcResponse> gone =
                asker.send(there.openEndpoint("lane0", RpcFixtures::neverRespond), new RpcRequest.Ping());
        Future<RpcResponse> other =
                asker.send(third.openEndpoint("lane0", RpcFixtures::neverRespond), new RpcRequest.Ping());
        network.advance(10);
        here.registry.forgetSession("w2", there.session());
        network.advance(1);

        assertInstanceOf(RpcException.NoResponse.class, gone.cause());
        assertFalse(other.isComplete());
        assertEquals(1, asker.endpoint().pendingCount());
    }

    @Test
    void whenTheOwnSessionIsOverOnlyDesksOfThisProcessCanStillAnswer() {
        ManualHandler neighbour = new ManualHandler();
        here.openEndpoint("lane1", neighbour);
        Future<RpcResponse> far =
                asker.send(there.openEndpoint("lane0", RpcFixtures::neverRespond), new RpcRequest.Ping());
        Future<RpcResponse> near = asker.send(EventBusAddresses.local("lane1"), new RpcRequest.Ping());
        network.advance(10);
        here.leave();
        network.advance(1);
        neighbour.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(1);

        assertInstanceOf(RpcException.NoResponse.class, far.cause());
        assertTrue(near.succeeded());
    }

    @Test
    void anAnswerGoesToTheSessionThatAsked() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        asker.send(other, new RpcRequest.Ping());
        network.advance(10);
        here.leave();
        here.join("s2");
        patient.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(10);

        assertEquals(List.of(other.address(), EventBusAddresses.remote("w1", "s1", "lane0")), network.addresses);
        assertEquals(EventBusAddresses.remote("w1", "s2", "lane0"), asker.address());
    }

    @Test
    void inANewSessionQuestionsAreAskedAnew() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        here.leave();
        here.join("s2");
        asker.send(other, new RpcRequest.Ping());
        network.advance(10);

        assertEquals(
                EventBusAddresses.remote("w1", "s2", "lane0"),
                patient.senders.get(0).address());
    }
}
