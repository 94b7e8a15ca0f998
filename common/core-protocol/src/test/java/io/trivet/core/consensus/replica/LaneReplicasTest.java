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
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Author;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how leaderships start and end, and the outcome of operations that are in flight at the end. */
class LaneReplicasTest {
    private static final ConsensusSettings.Times TIMES = ConsensusSettings.DEFAULT.times();
    private static final int MAX_RECENT_IDS = ConsensusSettings.DEFAULT.limits().recentIds();
    private static final int WAITING_GATEWAY = 1;
    private static final int BUSY_GATEWAY = 2;

    private final ThreeReplicas cluster = new ThreeReplicas();
    private final ManualScheduler scheduler = cluster.scheduler;

    private Future<OperationResponse> put(String key, long id) {
        return cluster.execute(
                key, id, new Operation.Action.Put(Bytes.utf8("v"), "text/plain", Operation.Action.NO_TTL), false);
    }

    private void otherLeads() {
        cluster.replicas.get(OTHER).tryToLead(P);
        assertEquals(OTHER, cluster.replicas.get(OTHER).leaderBallots().get(P).worker());
    }

    private static Rejected rejection(Future<OperationResponse> response) {
        return (Rejected) response.result().outcome();
    }

    private void assertNeverLeadsAgain() {
        cluster.sent.clear();
        cluster.replica().tryToLead(P);
        assertEquals(Reason.NOT_LEADER, rejection(put("late", 90)).reason());
        assertEquals(
                Reason.NOT_LEADER,
                rejection(cluster.execute("late", 91, new Operation.Action.Get(), true))
                        .reason());
        scheduler.advance(60_000);
        assertEquals(Map.of(), cluster.replica().leaderBallots());
        assertTrue(cluster.replica().activeLeader(P).isEmpty());
        assertEquals(List.of(), cluster.sent, "no requests are sent");
    }

    @Test
    void becomesLeaderOnTheFirstOperation() {
        cluster.open(SELF);
        Future<OperationResponse> written = put("k", 1);
        scheduler.advance(10);
        OperationOutcome.Done done = (OperationOutcome.Done) written.result().outcome();
        assertEquals(WriteReply.Kind.CREATED, done.reply().kind());
        assertEquals(Map.of(P, Ballot.of(1, 1, SELF)), cluster.replica().leaderBallots());
    }

    /** The delete may still fail, so a listing must not trust the stored tombstone. */
    @Test
    void aKeyIsDirtyWhileItsDeleteIsInFlight() {
        cluster.open(SELF);
        put("k", 1);
        scheduler.advance(10);
        assertEquals(
                List.of(),
                cluster.replica().activeLeader(P).orElseThrow().cache().dirtyKeys());
        cluster.othersAreSilent = true;
        cluster.execute("k", 2, new Operation.Action.Delete(), false);
        scheduler.advance(10);
        assertEquals(
                List.of(Bytes.utf8("k")),
                cluster.replica().activeLeader(P).orElseThrow().cache().dirtyKeys());
    }

    /**
     * Its acceptor now refuses everything, but the other replicas would still treat the worker as leader
     * (rule stop-on-conflicting-rows).
     */
    @Test
    void conflictingRowsEndTheLeadership() {
        cluster.open(SELF);
        put("k", 1);
        scheduler.advance(10);
        Ballot ballot = cluster.replica().leaderBallots().get(P);
        Bytes key = Bytes.utf8("k");
        ReplicaResponse.Rows stored = (ReplicaResponse.Rows) cluster.replica()
                .handle(new ReplicaRequest.Read(P, ballot, List.of(key)))
                .result();
        Row row = stored.rows().get(0).orElseThrow();
        Row conflicting = new Row(row.stamp(), row.state().withWrittenAt(1));
        cluster.replica().handle(new ReplicaRequest.Accept(P, ballot, List.of(new Row.Entry(key, conflicting))));
        assertEquals(Map.of(), cluster.replica().leaderBallots());
        assertEquals(Reason.STALE_MAP, rejection(put("k", 2)).reason());
        assertEquals(List.of(new RowDamage(P, key, SELF, RowDamage.Kind.UNREPAIRABLE)), cluster.damage);
    }

    @Test
    void aReadIsConfirmedWhileItsKeyIsLearned() {
        cluster.open(SELF);
        cluster.replica().tryToLead(P);
        cluster.othersAreSilent = true;
        cluster.sent.clear();
        Future<OperationResponse> read = cluster.execute("k", 1, new Operation.Action.Get(), false);
        scheduler.advance(1);
        assertFalse(read.isComplete());
        assertTrue(cluster.sent.stream().anyMatch(request -> request instanceof ReplicaRequest.Read), "it is learned");
        assertTrue(
                cluster.sent.stream().anyMatch(request -> request instanceof ReplicaRequest.Confirm), "and confirmed");
    }

    @Test
    void aClosedReplicaLeadsNothing() {
        cluster.open(SELF);
        cluster.replica().tryToLead(P);
        assertEquals(1, cluster.replica().leaderBallots().size());
        cluster.replica().close("test");
        assertNeverLeadsAgain();
        assertTrue(cluster.replica()
                .handle(new ReplicaRequest.ProbeLeader(P, true))
                .failed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailoverStopsIfTheLaneClosesDuringTheProbe(boolean answered) {
        cluster.open(OTHER);
        otherLeads();
        cluster.othersAreSilent = true;
        Future<OperationResponse> response = cluster.execute("k", 1, new Operation.Action.Get(), true);
        assertEquals(
                List.of(new ReplicaRequest.ProbeLeader(P, false), new ReplicaRequest.ProbeLeader(P, true)),
                cluster.sent);
        cluster.replica().close("test");
        cluster.sent.clear();
        if (answered) {
            cluster.pendingResponses.get(0).complete(new ReplicaResponse.NotLeading());
        }
        scheduler.advance(TIMES.quickResponseMillis());
        assertFalse(response.result().outcome() instanceof OperationOutcome.Unknown);
        assertEquals(OperationOutcome.Rejected.NO_HINT, rejection(response).leaderHint());
        assertEquals(List.of(), cluster.sent);
        assertNeverLeadsAgain();
    }

    @Test
    void aFailoverPreparesAfterAFailedProbe() {
        cluster.open(OTHER);
        otherLeads();
        cluster.othersAreSilent = true;
        cluster.execute("k", 1, new Operation.Action.Get(), true);
        cluster.pendingResponses.get(0).complete(new ReplicaResponse.NotLeading());
        assertTrue(cluster.sent.stream().anyMatch(request -> request instanceof ReplicaRequest.Prepare));
    }

    @Test
    void aFailoverYieldsToAnElectionThatStartedDuringTheProbe() {
        cluster.open(OTHER);
        otherLeads();
        cluster.othersAreSilent = true;
        Future<OperationResponse> response = cluster.execute("k", 1, new Operation.Action.Get(), true);
        cluster.replicas.get(3).tryToLead(P);
        scheduler.advance(TIMES.quickResponseMillis());
        assertFalse(cluster.sent.stream().anyMatch(request -> request instanceof ReplicaRequest.Prepare));
        assertEquals(3, rejection(response).leaderHint());
    }

    @Test
    void aCandidateCountsAsBusyUntilItsElectionEnds() {
        cluster.open(SELF);
        cluster.othersAreSilent = true;
        cluster.replica().tryToLead(P);
        Future<ReplicaResponse> answer = cluster.replica().handle(new ReplicaRequest.ProbeLeader(P, false));
        Future<ReplicaResponse> proof = cluster.replica().handle(new ReplicaRequest.ProbeLeader(P, true));
        assertTrue(answer.result() instanceof ReplicaResponse.Leading);
        assertFalse(proof.isComplete());
        scheduler.advance(2 * TIMES.prepareTimeoutMillis());
        assertEquals(new ReplicaResponse.NotLeading(), proof.result());
    }

    @Test
    void aPreferredLeaderDoesNotLeadAfterClosing() {
        cluster.open(SELF);
        cluster.replica().close("test");
        assertNeverLeadsAgain();
    }

    @Test
    void aPreferredLeaderLeadsAfterADelay() {
        cluster.open(SELF);
        scheduler.advance(TIMES.quickResponseMillis() - 1);
        assertEquals(Map.of(), cluster.replica().leaderBallots());
        scheduler.advance(1);
        assertEquals(1, cluster.replica().leaderBallots().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreThatFailsWithTheFirstPrepareLeavesNoLeaderBehind(boolean byOperation) {
        cluster.open(OTHER);
        cluster.storage.fail();
        if (byOperation) {
            assertEquals(
                    OperationOutcome.Rejected.NO_HINT,
                    rejection(cluster.execute("k", 1, new Operation.Action.Get(), true))
                            .leaderHint());
        } else {
            cluster.replica().tryToLead(P);
        }
        assertEquals(1, cluster.sent.size(), "only the local acceptor is asked");
        assertNeverLeadsAgain();
    }

    @Test
    void aStoreThatIsLostWhileLeadingEndsTheLeadership() {
        cluster.open(SELF);
        cluster.replica().tryToLead(P);
        assertTrue(put("k", 1).isComplete());
        cluster.storage.hold();
        cluster.othersAreSilent = true;
        Future<OperationResponse> inFlight = put("k", 2);
        assertFalse(inFlight.isComplete());
        cluster.storage.fail();
        cluster.replica()
                .handle(new ReplicaRequest.Confirm(List.of(new ReplicaRequest.PartitionBallot(
                        P, cluster.replica().leaderBallots().get(P)))));
        assertEquals(new OperationOutcome.Unknown(), inFlight.result().outcome());
        cluster.storage.release();
        assertNeverLeadsAgain();
    }

    @Test
    void aConfirmationReportsThePromiseAfterTheFenceCheck() {
        cluster.open(OTHER);
        otherLeads();
        Ballot led = cluster.replicas.get(OTHER).leaderBallots().get(P);
        Ballot higher = Ballot.of(led.epoch(), 9, 3);
        ReplicaRequest<?> confirm = new ReplicaRequest.Confirm(List.of(
                new ReplicaRequest.PartitionBallot(P, led), new ReplicaRequest.PartitionBallot(P + 1, Ballot.NONE)));
        assertEquals(
                new ReplicaResponse.Confirmed(List.of()),
                cluster.replica().handle(confirm).result());
        cluster.storage.hold();
        Future<ReplicaResponse> late = cluster.replica().handle(confirm);
        cluster.replica()
                .handle(new ReplicaRequest.Prepare(
                        P, higher, 1, ConsensusFixtures.map(OTHER).assignment(P).config()));
        assertFalse(late.isComplete());
        cluster.storage.release();
        assertEquals(
                new ReplicaResponse.Confirmed(List.of(new ReplicaRequest.PartitionBallot(P, higher))), late.result());
    }

    @Test
    void aTransferFinishesStartedWritesAndRedirectsTheRest() {
        cluster.open(SELF);
        cluster.replica().tryToLead(P);
        assertTrue(put("known", 1).isComplete());
        cluster.othersAreSilent = true;
        Future<OperationResponse> inFlight = put("known", 2);
        Future<Void> transferred = cluster.replica().transferLeadership(P, OTHER);
        Future<OperationResponse> queued = put("known", 3);
        Future<OperationResponse> other = put("other", 4);
        assertFalse(transferred.isComplete() || inFlight.isComplete() || queued.isComplete() || other.isComplete());
        cluster.othersAreSilent = false;
        scheduler.advance(TIMES.resendMillis());
        assertTrue(transferred.succeeded());
        assertEquals(
                WriteReply.Kind.REPLACED,
                ((OperationOutcome.Done) inFlight.result().outcome()).reply().kind());
        assertEquals(Rejected.notLeader(OTHER), queued.result().outcome());
        assertEquals(Rejected.notLeader(OTHER), other.result().outcome());
        assertEquals(Map.of(), cluster.replica().leaderBallots());
    }

    @Test
    void redirectsToTheSuccessorAfterATransfer() {
        cluster.open(SELF);
        cluster.replica().tryToLead(P);
        assertTrue(put("known", 1).isComplete());
        assertTrue(cluster.replica().transferLeadership(P, OTHER).succeeded());
        Future<OperationResponse> late = put("known", 2);
        assertEquals(Rejected.notLeader(OTHER), late.result().outcome());
        assertEquals(Map.of(), cluster.replica().leaderBallots());
    }

    @Test
    void keepsLeadingIfATransferTimesOut() {
        cluster.open(SELF);
        cluster.replica().tryToLead(P);
        assertTrue(put("known", 1).isComplete());
        cluster.othersAreSilent = true;
        Future<OperationResponse> inFlight = put("known", 2);
        Future<Void> transferred = cluster.replica().transferLeadership(P, OTHER);
        scheduler.advance(TIMES.prepareTimeoutMillis());
        assertTrue(transferred.failed());
        cluster.othersAreSilent = false;
        scheduler.advance(TIMES.maxResendMillis());
        assertTrue(inFlight.result().outcome() instanceof OperationOutcome.Done);
        assertEquals(1, cluster.replica().leaderBallots().size());
    }

    /** Writes through a gateway that has answered all its earlier operations. */
    private OperationOutcome putVia(int gateway, long id) {
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("v" + id), "", Operation.Action.NO_TTL);
        Operation operation = new Operation(
                ConsensusFixtures.id(id),
                Bytes.utf8("k"),
                put,
                Precondition.NONE,
                0,
                gateway,
                ConsensusFixtures.id(id),
                Author.UNKNOWN);
        Future<OperationResponse> response =
                cluster.replica().execute(new OperationRequest(P, operation, false, false, Long.MAX_VALUE, 1));
        cluster.scheduler.advance(10);
        return response.result().outcome();
    }

    @Test
    void aFullRowDropsAnsweredOperationsFirst() {
        cluster.open(SELF);
        OperationOutcome first = putVia(WAITING_GATEWAY, 1);
        for (int id = 2; id <= 2 * MAX_RECENT_IDS; id++) {
            putVia(BUSY_GATEWAY, id);
        }
        assertEquals(first, putVia(WAITING_GATEWAY, 1), "the oldest operation is kept for a retry");
    }

    /** An unanswered operation would never release its memory reservation. */
    @Test
    void answersAllWaitingOperationsIfTheFirstOneEndsTheLeadership() {
        cluster.open(SELF);
        cluster.othersAreSilent = true;
        Future<OperationResponse> first = cluster.execute("a", 1, new Operation.Action.Get(), false);
        Future<OperationResponse> second = cluster.execute("b", 2, new Operation.Action.Get(), false);
        cluster.replicas.get(3).tryToLead(P);
        cluster.othersAreSilent = false;
        List.copyOf(cluster.pendingResponses)
                .forEach(promise -> promise.complete(new ReplicaResponse.Promised(Ballot.NONE)));
        cluster.scheduler.advance(60_000);
        assertTrue(first.isComplete() && second.isComplete());
    }

    /** Seed 193734 with transactions found this fault. */
    @Test
    void aLatePrepareCreatesNoReplicaThatTheMapHasRemoved() {
        cluster.open(OTHER);
        ClusterMap map = ConsensusFixtures.map(OTHER);
        PartitionConfig before = PartitionConfig.of(map.config(P).epoch(), WorkerSet.of(SELF, OTHER, 3));
        PartitionConfig after = PartitionConfig.of(before.epoch() + 1, WorkerSet.of(OTHER, 3));
        ReplicaEnvironment env = ConsensusFixtures.environment(
                SELF, (worker, request) -> Future.failedFuture("unused"), scheduler, ConsensusSettings.DEFAULT);
        LaneReplicas empty = LaneReplicas.open(env, new InMemoryStorage(new InMemoryRows(0)), any -> true)
                .result();
        empty.applyMap(map.withPartition(P, after, OTHER));

        Future<ReplicaResponse> response =
                empty.handle(new ReplicaRequest.Prepare(P, Ballot.of(before.epoch(), 1, OTHER), 1, before));

        assertEquals(new ReplicaResponse.WrongEpoch(Optional.of(after)), response.result());
    }
}
