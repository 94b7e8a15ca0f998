package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.ThreeReplicas.OTHER;
import static io.trivet.core.consensus.replica.ThreeReplicas.P;
import static io.trivet.core.consensus.replica.ThreeReplicas.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.key.PendingOperation;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Found;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TestRows;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a leader reacts to a failed self-check, and that messages cannot make one fail. */
class LeaderSelfCheckTest {
    private static final Action PUT = new Action.Put(Bytes.utf8("secret"), "", Action.NO_TTL);

    private final ThreeReplicas cluster = new ThreeReplicas();
    private OperationOutcome firstWrite;
    private Leader leader;
    private Ballot ballot;

    @BeforeEach
    void write() {
        cluster.open(SELF);
        firstWrite = execute("k", 1, PUT);
        leader = cluster.replica().activeLeader(P).orElseThrow();
        ballot = leader.leadership().ballot();
    }

    private OperationOutcome execute(String key, long id, Action action) {
        Future<OperationResponse> response = cluster.execute(key, id, action, false);
        cluster.scheduler.advance(10);
        return response.isComplete() ? response.result().outcome() : new OperationOutcome.Unknown();
    }

    /** Acts like a bug that answers before the other replicas have. Returns what the gateway gets. */
    private OperationOutcome answerEarly(Action action, OperationOutcome answer) {
        Operation operation = ConsensusFixtures.operation(ConsensusFixtures.id(2), "k", action, Precondition.NONE);
        Promise<OperationResponse> response = Promise.promise();
        PendingOperation pending = new PendingOperation(
                new OperationRequest(P, operation, false, false, Long.MAX_VALUE, 1), response, () -> {});
        cluster.othersAreSilent = true;
        leader.cache().get(operation.key()).submit(pending);
        pending.respond(answer);
        cluster.othersAreSilent = false;
        return response.future().result().outcome();
    }

    @Test
    void aWriteIsNotConfirmedBeforeItsRowIsChosen() {
        assertEquals(new OperationOutcome.Unknown(), answerEarly(PUT, firstWrite));
        assertEquals(
                List.of("the leader of partition 0 under e1.1.1 was about to answer from a row that is not chosen,"
                        + " while its chosen row of k has the stamp e1.1.1#1"),
                SelfCheckFailures.take());
        assertEquals(Map.of(), cluster.replica().leaderBallots());
    }

    @Test
    void aReadReturnsOnlyTheChosenRow() {
        Found unchosen = new Found(Optional.of(TestRows.value(new RowStamp(ballot, 2), "other")));
        assertEquals(Rejected.because(Reason.NOT_LEADER), answerEarly(new Action.Get(), unchosen));
        assertEquals(1, SelfCheckFailures.take().size());
    }

    @Test
    void theReplicaVotesAndLeadsAgainAfterItsReload() {
        answerEarly(PUT, firstWrite);
        assertEquals(1, SelfCheckFailures.take().size());
        cluster.replicas.get(3).close("the next leader needs worker 1");
        cluster.replicas.get(OTHER).tryToLead(P);
        assertTrue(cluster.replicas.get(OTHER).activeLeader(P).isPresent());

        cluster.replica().tryToLead(P);
        assertInstanceOf(Found.class, execute("k", 3, new Action.Get()));
    }

    @Test
    void aFailedSelfCheckFailsEveryTest() {
        answerEarly(PUT, firstWrite);
        assertThrows(AssertionError.class, () -> SelfCheckFailures.assertNone(false));
    }

    @Test
    void forgedStampsFailNoSelfCheck() {
        forge("future", new RowStamp(Ballot.of(9, 9, 9), 1));
        forge("last", new RowStamp(ballot, Long.MAX_VALUE));
        forge("negative", new RowStamp(ballot, Long.MIN_VALUE));
        assertEquals(List.of(), SelfCheckFailures.take());
        assertEquals(Map.of(P, ballot), cluster.replica().leaderBallots());
    }

    private void forge(String key, RowStamp stamp) {
        List<Row.Entry> rows = List.of(new Row.Entry(Bytes.utf8(key), TestRows.value(stamp, "forged")));
        cluster.replicas.values().forEach(replica -> replica.handle(new ReplicaRequest.Accept(P, ballot, rows)));
        Found found = (Found) execute(key, 2, new Action.Get());
        assertEquals(stamp, found.row().orElseThrow().stamp());
        execute(key, 3, PUT);
    }

    @Test
    void lateMessagesAreRefusedAndFailNoSelfCheck() {
        ReplicaRequest.Prepare prepare = leader.leadership().proposer().prepareRequest();
        assertInstanceOf(
                ReplicaResponse.Promised.class,
                cluster.replica().handle(prepare).result());
        cluster.replicas.get(OTHER).tryToLead(P);
        for (ReplicaRequest<?> late : List.of(prepare, new ReplicaRequest.Accept(P, ballot, List.of()))) {
            assertInstanceOf(
                    ReplicaResponse.Refused.class,
                    cluster.replica().handle(late).result());
        }
        assertEquals(List.of(), SelfCheckFailures.take());
    }
}
