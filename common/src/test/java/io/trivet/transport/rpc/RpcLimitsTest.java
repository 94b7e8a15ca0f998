package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RpcLimitsTest {
    /** Six questions, four to one address; 10 kB unanswered; three addresses; four under way. */
    private static final RpcLimits SMALL = new RpcLimits(6, 4, 10_000, 3, 4, new RpcLimits.Intervals(2, 50));

    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final ManualHandler patient = new ManualHandler();
    private final RpcTestEndpoint asker =
            network.addNode("w1", SMALL).openEndpoint("lane0", RpcFixtures::respondAtOnce);
    private final RpcTestNode there = network.addNode("w2");

    @Test
    void questionsToOneAddressAreBounded() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        List<Future<RpcResponse>> answers = ask(6, other, new RpcRequest.Ping());

        assertEquals(2, notSent(answers));
        network.advance(10);
        patient.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(10);
        assertFalse(asker.send(other, new RpcRequest.Ping()).failed(), "an answer makes room");
    }

    @Test
    void questionsOfADeskAreBounded() {
        List<Future<RpcResponse>> answers = ask(3, there.openEndpoint("lane0", patient), new RpcRequest.Ping());
        answers.addAll(ask(4, there.openEndpoint("lane1", patient), new RpcRequest.Ping()));

        assertEquals(1, notSent(answers));
        assertEquals(6, asker.endpoint().pendingCount());
    }

    @Test
    void rowsThatAreUnansweredAreBoundedAndLeaveRoomForQuestionsWithoutRows() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        ask(3, other, RpcFixtures.accept(3_600));

        assertEquals(1, notSent(ask(1, other, RpcFixtures.accept(1))));
        assertEquals(0, notSent(ask(1, other, RpcFixtures.confirm())));
    }

    @Test
    void whoAnswersHasRoomForMore() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        ask(1, other, RpcFixtures.confirm());
        network.advance(10);
        patient.responses.get(0).complete(RpcFixtures.responseTo(RpcFixtures.confirm()));
        network.advance(10);
        assertEquals(0, notSent(ask(3, other, RpcFixtures.accept(9_000))));
        ask(1, other, RpcFixtures.accept(25_000));
        Future<RpcResponse> one = ask(1, other, RpcFixtures.accept(1)).get(0);
        assertTrue(((RpcException.NotSent) one.cause()).isBackpressure());
        RpcTestEndpoint silent = there.openEndpoint("lane1", patient);
        ask(1, silent, RpcFixtures.accept(25_000));
        assertFalse(((RpcException.NotSent)
                        ask(1, silent, RpcFixtures.accept(1)).get(0).cause())
                .isBackpressure());
    }

    @Test
    void overTwiceAsManyBytesNothingIsSent() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        ask(1, other, RpcFixtures.accept(25_000));

        assertEquals(1, notSent(ask(1, other, RpcFixtures.confirm())));
    }

    @Test
    void anAnswerOrTheEndOfTheSessionMakesRoomForRows() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        ask(1, other, RpcFixtures.accept(25_000));
        network.advance(10);
        patient.responses.get(0).complete(RpcFixtures.responseTo(RpcFixtures.accept(1)));
        network.advance(10);
        assertEquals(0, notSent(ask(1, other, RpcFixtures.accept(25_000))));

        asker.endpoint().forget(other.address());
        assertEquals(0, notSent(ask(1, other, RpcFixtures.accept(25_000))));
    }

    @Test
    void aPeerThatIsFrozenCostsNoMoreThanItsBound() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        ask(1, other, RpcFixtures.confirm());
        network.advance(10);
        patient.responses.get(0).complete(RpcFixtures.responseTo(RpcFixtures.confirm()));
        network.advance(10);
        assertEquals(0, notSent(ask(1, other, RpcFixtures.confirm())), "it has been heard");
        other.time.pause(Long.MAX_VALUE / 2);
        for (int i = 0; i < 1_000; i++) {
            asker.endpoint().send(other.address(), RpcFixtures.accept(500), 10_000);
            network.advance(1);
        }
        long bytes = network.batches.stream().mapToLong(batch -> batch.length()).sum();

        assertTrue(bytes < 4 * SMALL.maxPendingBytes() + 1_000, "bytes sent: " + bytes);
        assertEquals(
                0,
                notSent(ask(1, there.openEndpoint("lane1", patient), RpcFixtures.accept(500))),
                "others are not concerned");
    }

    @Test
    void addressesAreBoundedAndIdleOnesMakeRoom() {
        for (int i = 0; i < 10; i++) {
            Future<RpcResponse> answer =
                    asker.send(there.openEndpoint("lane" + i, RpcFixtures::respondAtOnce), new RpcRequest.Ping());
            network.advance(10);
            assertTrue(answer.succeeded());
        }
        List<Future<RpcResponse>> answers = new ArrayList<>();
        for (int i = 10; i < 14; i++) {
            answers.addAll(ask(1, there.openEndpoint("lane" + i, RpcFixtures::neverRespond), new RpcRequest.Ping()));
        }
        assertEquals(1, notSent(answers));
    }

    @Test
    void questionsThatAreBeingAnsweredAreBoundedAndTheRestIsTurnedAwayAsItsKindAllows() {
        RpcTestEndpoint busy = network.addNode("w3", SMALL).openEndpoint("lane0", patient);
        RpcTestEndpoint gateway = there.openEndpoint("desk", RpcFixtures::respondAtOnce);
        for (int i = 0; i < 4; i++) {
            gateway.send(busy, new RpcRequest.Ping());
        }
        Future<RpcResponse> operation = gateway.send(busy, RpcFixtures.put(gateway.time.nowMillis() + 500));
        Future<RpcResponse> member = gateway.send(busy, RpcFixtures.confirm());
        Future<RpcResponse> other = gateway.send(busy, new RpcRequest.GetMap());
        network.advance(10);

        RpcResponse.Executed operated = (RpcResponse.Executed) operation.result();
        assertEquals(Rejected.because(Reason.OVERLOADED), operated.outcome().outcome());
        assertFalse(member.isComplete());
        assertInstanceOf(RpcException.class, other.cause());
        assertEquals(3, busy.count(Count.OVERLOADED));
        assertEquals(4, patient.requests.size());
    }

    @Test
    void bytesThatAreBeingAnsweredAreBounded() {
        RpcTestEndpoint busy = network.addNode("w3", SMALL, 24_000).openEndpoint("lane0", patient);
        RpcTestEndpoint leader = there.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        for (int i = 0; i < 3; i++) {
            leader.send(busy, RpcFixtures.accept(9_000));
            network.advance(10);
        }
        assertEquals(2, patient.requests.size());

        patient.responses.forEach(answer -> answer.complete(RpcFixtures.responseTo(RpcFixtures.accept(1))));
        leader.send(busy, RpcFixtures.accept(9_000));
        network.advance(10);
        assertEquals(3, patient.requests.size());
    }

    private List<Future<RpcResponse>> ask(int times, RpcTestEndpoint other, RpcRequest request) {
        List<Future<RpcResponse>> answers = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            answers.add(asker.send(other, request));
        }
        return answers;
    }

    private static long notSent(List<Future<RpcResponse>> answers) {
        return answers.stream()
                .filter(answer -> answer.cause() instanceof RpcException.NotSent)
                .count();
    }
}
