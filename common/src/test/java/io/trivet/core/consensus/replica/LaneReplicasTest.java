package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.ThreeReplicas.OTHER;
import static io.trivet.core.consensus.replica.ThreeReplicas.P;
import static io.trivet.core.consensus.replica.ThreeReplicas.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how leaderships start and end, and the outcome of operations that are in flight at the end. */
class LaneReplicasTest {
    private static final ConsensusSettings.Times TIMES = ConsensusSettings.DEFAULT.times();

    private final ThreeReplicas stage = new ThreeReplicas();
    private final ManualScheduler timing = stage.scheduler;

    private Future<OperationResponse> put(String key, long id) {
        return stage.execute(
                key, id, new Operation.Action.Put(Bytes.utf8("v"), "text/plain", Operation.Action.NO_TTL), false);
    }

    private void otherLeads() {
        stage.replicas.get(OTHER).tryToLead(P);
        assertEquals(OTHER, stage.replicas.get(OTHER).leaderBallots().get(P).worker());
    }

    private static Rejected notTaken(Future<OperationResponse> performed) {
        return (Rejected) performed.result().outcome();
    }

    private void assertLeadsNothingWhateverComes() {
        stage.sent.clear();
        stage.replica().tryToLead(P);
        assertEquals(Reason.NOT_LEADER, notTaken(put("late", 90)).reason());
        assertEquals(
                Reason.NOT_LEADER,
                notTaken(stage.execute("late", 91, new Operation.Action.Get(), true))
                        .reason());
        timing.advance(60_000);
        assertEquals(Map.of(), stage.replica().leaderBallots());
        assertTrue(stage.replica().activeLeader(P).isEmpty());
        assertEquals(List.of(), stage.sent, "it asks nobody for anything");
    }

    @Test
    void whoeverIsAskedLeadsAndServes() {
        stage.open(SELF);
        Future<OperationResponse> written = put("k", 1);
        timing.advance(10);
        OperationOutcome.Done done = (OperationOutcome.Done) written.result().outcome();
        assertEquals(WriteReply.Kind.CREATED, done.reply().kind());
        assertEquals(Map.of(P, Ballot.of(1, 1, SELF)), stage.replica().leaderBallots());
    }

    /** The delete may still fail, so a listing must not trust the stored tombstone. */
    @Test
    void aDeletionUnderWayIsNamedToWhoeverLists() {
        stage.open(SELF);
        put("k", 1);
        timing.advance(10);
        assertEquals(
                List.of(), stage.replica().activeLeader(P).orElseThrow().cache().dirtyKeys());
        stage.othersAreSilent = true;
        stage.execute("k", 2, new Operation.Action.Delete(), false);
        timing.advance(10);
        assertEquals(
                List.of(Bytes.utf8("k")),
                stage.replica().activeLeader(P).orElseThrow().cache().dirtyKeys());
    }

    /** Its acceptor now refuses everything, but the other replicas would still treat the worker as leader (S3). */
    @Test
    void whoseRowsCannotBeTrustedLeadsNoMore() {
        stage.open(SELF);
        put("k", 1);
        timing.advance(10);
        Ballot ballot = stage.replica().leaderBallots().get(P);
        Bytes key = Bytes.utf8("k");
        ReplicaResponse.Rows held = (ReplicaResponse.Rows) stage.replica()
                .handle(new ReplicaRequest.Read(P, ballot, List.of(key)))
                .result();
        Row row = held.rows().get(0).orElseThrow();
        Row twin = new Row(row.stamp(), row.state().withWrittenAt(1));
        stage.replica().handle(new ReplicaRequest.Accept(P, ballot, List.of(new Row.Entry(key, twin))));
        assertEquals(Map.of(), stage.replica().leaderBallots());
        assertEquals(Reason.STALE_MAP, notTaken(put("k", 2)).reason());
    }

    @Test
    void aReadIsConfirmedWhileItsKeyIsLearned() {
        stage.open(SELF);
        stage.replica().tryToLead(P);
        stage.othersAreSilent = true;
        stage.sent.clear();
        Future<OperationResponse> read = stage.execute("k", 1, new Operation.Action.Get(), false);
        timing.advance(1);
        assertFalse(read.isComplete());
        assertTrue(stage.sent.stream().anyMatch(request -> request instanceof ReplicaRequest.Read), "it is learned");
        assertTrue(stage.sent.stream().anyMatch(request -> request instanceof ReplicaRequest.Confirm), "and confirmed");
    }

    @Test
    void aClosedReplicaLeadsNothing() {
        stage.open(SELF);
        stage.replica().tryToLead(P);
        assertEquals(1, stage.replica().leaderBallots().size());
        stage.replica().close("test");
        assertLeadsNothingWhateverComes();
        assertTrue(
                stage.replica().handle(new ReplicaRequest.ProbeLeader(P, true)).failed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTakeoversQuestionThatOutlivesTheReplicaLeadsToNothing(boolean answered) {
        stage.open(OTHER);
        otherLeads();
        stage.othersAreSilent = true;
        Future<OperationResponse> performed = stage.execute("k", 1, new Operation.Action.Get(), true);
        assertEquals(
                List.of(new ReplicaRequest.ProbeLeader(P, false), new ReplicaRequest.ProbeLeader(P, true)), stage.sent);
        stage.replica().close("test");
        stage.sent.clear();
        if (answered) {
            stage.pendingResponses.get(0).complete(new ReplicaResponse.NotLeading());
        }
        timing.advance(TIMES.probeTimeoutMillis());
        assertFalse(performed.result().outcome() instanceof OperationOutcome.Unknown);
        assertEquals(OperationOutcome.Rejected.NO_HINT, notTaken(performed).leaderHint());
        assertEquals(List.of(), stage.sent);
        assertLeadsNothingWhateverComes();
    }

    @Test
    void aTakeoverGoesOnWhereTheReplicaIsOpen() {
        stage.open(OTHER);
        otherLeads();
        stage.othersAreSilent = true;
        stage.execute("k", 1, new Operation.Action.Get(), true);
        stage.pendingResponses.get(0).complete(new ReplicaResponse.NotLeading());
        assertTrue(stage.sent.stream().anyMatch(request -> request instanceof ReplicaRequest.Prepare));
    }

    @Test
    void aPrimaryThatWaitsToLeadDoesNotOnceItIsClosed() {
        stage.open(SELF);
        stage.replica().close("test");
        assertLeadsNothingWhateverComes();
    }

    @Test
    void aPrimaryThatWaitsToLeadLeadsAfterwards() {
        stage.open(SELF);
        timing.advance(TIMES.probeTimeoutMillis() - 1);
        assertEquals(Map.of(), stage.replica().leaderBallots());
        timing.advance(1);
        assertEquals(1, stage.replica().leaderBallots().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreThatFailsWithTheFirstPrepareLeavesNoLeaderBehind(boolean byOperation) {
        stage.open(OTHER);
        stage.storage.fail();
        if (byOperation) {
            assertEquals(
                    OperationOutcome.Rejected.NO_HINT,
                    notTaken(stage.execute("k", 1, new Operation.Action.Get(), true))
                            .leaderHint());
        } else {
            stage.replica().tryToLead(P);
        }
        assertEquals(1, stage.sent.size(), "its own acceptor, and nobody after that");
        assertLeadsNothingWhateverComes();
    }

    @Test
    void aStoreThatIsLostWhileLeadingEndsTheLeadership() {
        stage.open(SELF);
        stage.replica().tryToLead(P);
        assertTrue(put("k", 1).isComplete());
        stage.storage.hold();
        stage.othersAreSilent = true;
        Future<OperationResponse> begun = put("k", 2);
        assertFalse(begun.isComplete());
        stage.storage.fail();
        stage.replica()
                .handle(new ReplicaRequest.Confirm(List.of(new ReplicaRequest.PartitionBallot(
                        P, stage.replica().leaderBallots().get(P)))));
        assertEquals(new OperationOutcome.Unknown(), begun.result().outcome());
        stage.storage.release();
        assertLeadsNothingWhateverComes();
    }

    @Test
    void aConfirmationSaysWhatIsPromisedWhenTheFenceHasBeenSeen() {
        stage.open(OTHER);
        otherLeads();
        Ballot led = stage.replicas.get(OTHER).leaderBallots().get(P);
        Ballot higher = Ballot.of(led.epoch(), 9, 3);
        ReplicaRequest confirm = new ReplicaRequest.Confirm(List.of(
                new ReplicaRequest.PartitionBallot(P, led), new ReplicaRequest.PartitionBallot(P + 1, Ballot.NONE)));
        assertEquals(
                new ReplicaResponse.Confirmed(List.of()),
                stage.replica().handle(confirm).result());
        stage.storage.hold();
        Future<ReplicaResponse> late = stage.replica().handle(confirm);
        stage.replica()
                .handle(new ReplicaRequest.Prepare(
                        P, higher, 1, ConsensusFixtures.map(OTHER).assignment(P).config()));
        assertFalse(late.isComplete());
        stage.storage.release();
        assertEquals(
                new ReplicaResponse.Confirmed(List.of(new ReplicaRequest.PartitionBallot(P, higher))), late.result());
    }

    @Test
    void aLeaderThatYieldsFinishesWhatItBeganAndSendsTheRestOn() {
        stage.open(SELF);
        stage.replica().tryToLead(P);
        assertTrue(put("known", 1).isComplete());
        stage.othersAreSilent = true;
        Future<OperationResponse> begun = put("known", 2);
        Future<Void> yielded = stage.replica().transferLeadership(P, OTHER);
        Future<OperationResponse> queued = put("known", 3);
        Future<OperationResponse> other = put("other", 4);
        assertFalse(yielded.isComplete() || begun.isComplete() || queued.isComplete() || other.isComplete());
        stage.othersAreSilent = false;
        timing.advance(TIMES.resendMillis());
        assertTrue(yielded.succeeded());
        assertEquals(
                WriteReply.Kind.REPLACED,
                ((OperationOutcome.Done) begun.result().outcome()).reply().kind());
        assertEquals(Rejected.notLeader(OTHER), queued.result().outcome());
        assertEquals(Rejected.notLeader(OTHER), other.result().outcome());
        assertEquals(Map.of(), stage.replica().leaderBallots());
    }

    @Test
    void whoComesAfterAYieldIsSentToTheHeir() {
        stage.open(SELF);
        stage.replica().tryToLead(P);
        assertTrue(put("known", 1).isComplete());
        assertTrue(stage.replica().transferLeadership(P, OTHER).succeeded());
        Future<OperationResponse> late = put("known", 2);
        assertEquals(Rejected.notLeader(OTHER), late.result().outcome());
        assertEquals(Map.of(), stage.replica().leaderBallots());
    }

    @Test
    void aYieldThatCannotFinishIsGivenUpAndTheLeaderGoesOn() {
        stage.open(SELF);
        stage.replica().tryToLead(P);
        assertTrue(put("known", 1).isComplete());
        stage.othersAreSilent = true;
        Future<OperationResponse> begun = put("known", 2);
        Future<Void> yielded = stage.replica().transferLeadership(P, OTHER);
        timing.advance(TIMES.prepareTimeoutMillis());
        assertTrue(yielded.failed());
        stage.othersAreSilent = false;
        timing.advance(TIMES.maxResendMillis());
        assertTrue(begun.result().outcome() instanceof OperationOutcome.Done);
        assertEquals(1, stage.replica().leaderBallots().size());
    }
}
