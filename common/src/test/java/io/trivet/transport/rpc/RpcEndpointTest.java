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
    private final RpcTestNode here = network.addNode("w1");
    private final RpcTestNode there = network.addNode("w2");
    private final ManualHandler patient = new ManualHandler();
    private final RpcTestEndpoint asker = here.openEndpoint("lane0", patient);

    // ---------------------------------------------------------------- parcels

    @Test
    void allThatIsSaidInOneTurnTravelsAsOneParcelEachWay() {
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        List<Future<RpcResponse>> answers = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            answers.add(asker.send(other, RpcFixtures.stored("key" + i)));
        }
        network.advance(10);

        for (int i = 0; i < 100; i++) {
            assertEquals(RpcFixtures.found("key" + i), answers.get(i).result());
        }
        assertEquals(2, network.batches.size());
        assertEquals(1, other.count(Count.PARCELS_RECEIVED));
        assertEquals(network.batches.get(0).length(), other.count(Count.BYTES_RECEIVED));
    }

    @Test
    void aTurnOfManyBytesMakesSeveralParcels() {
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        List<Future<RpcResponse>> answers = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            answers.add(asker.send(other, RpcFixtures.accept(100_000)));
        }
        network.advance(10);

        assertTrue(answers.stream().allMatch(Future::succeeded));
        assertEquals(
                30,
                network.batches.stream()
                        .filter(BatchChunk::isChunk)
                        .map(chunk -> BatchChunk.decode(chunk).batchId())
                        .distinct()
                        .count());
    }

    @Test
    void eachParcelSaysHowItsSenderStands() {
        DatabaseLineage life = new DatabaseLineage(new UUID(1, 2), 3, 4, 5, 6);
        MessageBatch.SenderState standing = new MessageBatch.SenderState(Optional.of(life), 7);
        asker.senderState = () -> standing;
        there.openEndpoint("lane0", patient);
        asker.send(there.address("lane0"), new RpcRequest.Ping());
        network.advance(10);

        assertEquals(List.of(new MessageBatch.Sender(asker.address(), standing)), patient.senders);
    }

    @Test
    void whoAnswersIsHeardBeforeItsAnswers() {
        DatabaseLineage life = new DatabaseLineage(new UUID(1, 2), 3, 4, 5, 6);
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        MessageBatch.SenderState standing = new MessageBatch.SenderState(Optional.of(life), 7);
        other.senderState = () -> standing;
        List<Integer> heard = new ArrayList<>();
        asker.send(other, new RpcRequest.Ping()).onSuccess(ok -> heard.add(patient.responders.size()));
        other.send(asker, new RpcRequest.Ping());
        network.advance(10);

        assertEquals(List.of(1), heard);
        assertEquals(List.of(new MessageBatch.Sender(other.address(), standing)), patient.responders);
    }

    // ---------------------------------------------------------------- answers that do not come

    @Test
    void aQuestionThatIsNotAnsweredFailsAtItsLimitAndAnAnswerAfterThatIsStray() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        Future<RpcResponse> answer = asker.send(other, new RpcRequest.Ping());
        network.advance(RpcTestEndpoint.TIMEOUT_MILLIS - 1);
        assertFalse(answer.isComplete());
        network.advance(RpcLimits.DEFAULT.intervals().timeoutCheckMillis() + 1);
        assertInstanceOf(RpcException.NoResponse.class, answer.cause());

        patient.responses.get(0).complete(new RpcResponse.Ok());
        network.advance(10);

        assertEquals(1, asker.count(Count.STRAY));
        assertEquals(1, asker.count(Count.UNANSWERED));
    }

    @Test
    void noTimerRunsWhileNothingIsAsked() {
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        asker.send(other, new RpcRequest.Ping());
        network.advance(RpcTestEndpoint.TIMEOUT_MILLIS);

        assertEquals(0, network.time.waiting());
    }

    @Test
    void aDeskThatHasNoAnswerSaysWhy() {
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::alwaysFail);
        Future<RpcResponse> answer = asker.send(other, new RpcRequest.GetMap());
        network.advance(10);

        assertInstanceOf(RpcException.class, answer.cause());
        assertEquals("the store is away", answer.cause().getMessage());
    }

    /** It may not be the member that was asked any more: no answer is the only thing that is always true. */
    @Test
    void aMemberThatHasNoAnswerSaysNothing() {
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::alwaysFail);
        Future<RpcResponse> answer = asker.send(other, RpcFixtures.confirm());
        network.advance(10);

        assertFalse(answer.isComplete());
        assertEquals(1, other.count(Count.FAILED));
        assertEquals(1, network.batches.size());
    }

    @Test
    void anAnswerToAnotherQuestionIsStray() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        Future<RpcResponse> map = asker.send(other, new RpcRequest.GetMap());
        Future<RpcResponse> accepted = asker.send(other, RpcFixtures.accept(1));
        network.advance(10);
        patient.responses.get(0).complete(new RpcResponse.Ok());
        patient.responses.get(1).complete(new RpcResponse.FromReplica(new ReplicaResponse.Accepted(List.of())));
        network.advance(10);

        assertFalse(map.isComplete() || accepted.isComplete());
        assertEquals(2, asker.count(Count.STRAY));
    }

    @Test
    void anAnswerFromElsewhereIsStray() {
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::neverRespond);
        Future<RpcResponse> answer = asker.send(other, new RpcRequest.Ping());
        MessageBatch.Sender stranger =
                new MessageBatch.Sender(EventBusAddresses.remote("w3", "s1", "lane0"), MessageBatch.SenderState.NONE);
        MessageBatch forged =
                new MessageBatch(stranger, 1, List.of(new MessageBatch.ResponseMessage(1, new RpcResponse.Ok())));
        asker.endpoint().receive(MessageBatchCodecTest.encode(forged));

        assertFalse(answer.isComplete());
        assertEquals(1, asker.count(Count.STRAY));
    }

    // ---------------------------------------------------------------- deadlines

    @Test
    void anOperationArrivesWithTheTimeThatIsLeftOnTheClockOfWhoeverGetsIt() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        asker.send(other, RpcFixtures.put(asker.time.nowMillis() + 300));
        network.advance(1);

        RpcRequest.Execute arrived = (RpcRequest.Execute) patient.requests.get(0);
        assertEquals(other.time.nowMillis() + 300, arrived.request().deadlineMillis());
        assertEquals(RpcFixtures.put(arrived.request().deadlineMillis()), arrived);
    }

    @Test
    void anOperationWithoutTimeIsNotSent() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        Future<RpcResponse> answer = asker.send(other, RpcFixtures.put(asker.time.nowMillis()));
        network.advance(10);

        assertInstanceOf(RpcException.NotSent.class, answer.cause());
        assertEquals(0, network.batches.size());
    }

    // ---------------------------------------------------------------- bugs elsewhere

    @Test
    void whoeverThrowsWhenAskedKeepsNobodyElseFromBeingAsked() {
        RpcTestEndpoint other = there.openEndpoint("lane0", (from, request) -> {
            if (request instanceof RpcRequest.Ping) {
                throw new IllegalStateException("a bug");
            }
            return RpcFixtures.respondAtOnce(from, request);
        });
        Future<RpcResponse> broken = asker.send(other, new RpcRequest.Ping());
        Future<RpcResponse> fine = asker.send(other, RpcFixtures.stored("key"));
        network.advance(10);

        assertEquals("a bug", broken.cause().getMessage());
        assertEquals(RpcFixtures.found("key"), fine.result());
        assertEquals(1, network.bugs.size());
        assertEquals(1, other.count(Count.BROKEN));
    }

    @Test
    void whoeverThrowsAtAnAnswerKeepsTheNextFromNobody() {
        FutureBase.exceptionHandler(Thread.currentThread(), bug -> network.bugs.add((Exception) bug));
        RpcTestEndpoint other = there.openEndpoint("lane0", RpcFixtures::respondAtOnce);
        asker.send(other, new RpcRequest.Ping()).onComplete(answer -> {
            throw new IllegalStateException("a bug");
        });
        Future<RpcResponse> fine = asker.send(other, RpcFixtures.stored("key"));
        network.advance(10);

        assertTrue(fine.succeeded());
        assertEquals(1, network.bugs.size());
    }

    @Test
    void whatCannotBeWrittenHarmsNothingElseInTheParcel() {
        FutureBase.exceptionHandler(Thread.currentThread(), bug -> network.bugs.add((Exception) bug));
        RpcTestEndpoint other = there.openEndpoint(
                "lane0",
                (from, request) -> request instanceof RpcRequest.GetMap
                        ? Future.succeededFuture(new RpcResponse.NewestMap(null))
                        : RpcFixtures.respondAtOnce(from, request));
        Future<RpcResponse> before = asker.send(other, RpcFixtures.stored("a"));
        assertThrows(NullPointerException.class, () -> asker.send(other, new RpcRequest.GetLineage(null)));
        asker.send(other, new RpcRequest.GetMap());
        Future<RpcResponse> after = asker.send(other, RpcFixtures.stored("b"));
        network.advance(10);

        assertEquals(RpcFixtures.found("a"), before.result());
        assertEquals(RpcFixtures.found("b"), after.result());
        assertEquals(1, network.bugs.size());
        assertEquals(1, asker.endpoint().pendingCount());
    }

    @Test
    void whoCannotSayHowItStandsHarmsNoOtherParcelOfTheTurn() {
        here.openEndpoint("lane1", patient);
        asker.senderState = () -> {
            throw new IllegalStateException("a bug");
        };
        asker.send(there.address("lane0"), new RpcRequest.Ping());
        asker.send(EventBusAddresses.local("lane1"), new RpcRequest.Ping());
        network.advance(10);

        assertEquals(1, patient.requests.size());
        assertEquals(1, network.bugs.size());
    }

    // ---------------------------------------------------------------- the desk itself

    @Test
    void aClosedDeskTakesAndSendsNothing() {
        RpcTestEndpoint other = there.openEndpoint("lane0", patient);
        Future<RpcResponse> waiting = asker.send(other, new RpcRequest.Ping());
        other.send(asker, new RpcRequest.Ping());
        network.advance(10);
        asker.endpoint().close();
        Future<RpcResponse> after = asker.send(other, new RpcRequest.Ping());
        patient.responses.forEach(answer -> answer.complete(new RpcResponse.Ok()));
        network.advance(10);

        assertInstanceOf(RpcException.NoResponse.class, waiting.cause());
        assertInstanceOf(RpcException.NotSent.class, after.cause());
        assertEquals(3, network.batches.size());
    }

    @Test
    void noTwoDesksHaveOneName() {
        assertThrows(IllegalStateException.class, () -> here.openEndpoint("lane0", patient));
    }
}
