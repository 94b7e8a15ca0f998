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
    private final RpcTestNode house = network.addNode("w1");
    private final ManualHandler patient = new ManualHandler();
    private final RpcTestEndpoint asker = house.openEndpoint("desk", RpcFixtures::respondAtOnce);
    private final RpcTestEndpoint lane = house.openEndpoint("lane0", patient);

    @Test
    void aDeskOfTheSameProcessGetsTheVeryObjects() {
        RpcRequest request = RpcFixtures.accept(10);
        Future<RpcResponse> answer = asker.send(EventBusAddresses.local("lane0"), request);
        network.advance(1);
        RpcResponse response = RpcFixtures.responseTo(request);
        patient.responses.get(0).complete(response);
        network.advance(1);

        assertSame(request, patient.requests.get(0));
        assertSame(response, answer.result());
        assertEquals(0, network.batches.size());
    }

    @Test
    void itsAddressOnTheEventBusLeadsThereToo() {
        Future<RpcResponse> answer = asker.send(lane, new RpcRequest.Ping());
        network.advance(1);
        patient.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(1);

        assertTrue(answer.succeeded());
        assertEquals(0, network.batches.size());
    }

    @Test
    void noSessionIsNeeded() {
        house.leave();
        network.advance(1);
        Future<RpcResponse> answer = asker.send(EventBusAddresses.local("desk"), new RpcRequest.Ping());
        network.advance(1);

        assertTrue(answer.succeeded());
    }

    @Test
    void aDeskThatAsksItselfIsAnsweredAtTheEndOfTheTurn() {
        Future<RpcResponse> answer = asker.send(EventBusAddresses.local("desk"), RpcFixtures.stored("key"));
        assertEquals(0, asker.count(Count.QUESTIONS));
        network.advance(0);

        assertEquals(RpcFixtures.found("key"), answer.result());
    }

    @Test
    void aDeskThatIsNotThereIsNotSentTo() {
        Future<RpcResponse> answer = asker.send(EventBusAddresses.local("lane7"), new RpcRequest.Ping());

        assertInstanceOf(RpcException.NotSent.class, answer.cause());
    }

    @Test
    void theDeadlineOfAnOperationStays() {
        RpcRequest.Execute put = RpcFixtures.put(asker.time.nowMillis() + 300);
        asker.send(EventBusAddresses.local("lane0"), put);
        network.advance(1);

        assertEquals(put, patient.requests.get(0));
    }

    @Test
    void whatALaneTookUpTooLateIsDropped() {
        lane.time.pause(network.time.now() + 500);
        asker.send(EventBusAddresses.local("lane0"), RpcFixtures.put(asker.time.nowMillis() + 300));
        asker.send(EventBusAddresses.local("lane0"), RpcFixtures.confirm());
        network.advance(600);

        assertEquals(1, patient.requests.size());
        assertEquals(1, lane.count(Count.LATE));
    }

    @Test
    void aLifeIsOnlyHeardOfInOtherProcesses() {
        ManualHandler listener = new ManualHandler();
        RpcTestEndpoint gateway = house.openEndpoint("lane1", listener);
        Future<RpcResponse> answer = gateway.send(EventBusAddresses.local("desk"), new RpcRequest.Ping());
        network.advance(1);

        assertTrue(answer.succeeded());
        assertTrue(listener.responders.isEmpty());
    }
}
