package io.trivet.core.consensus.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.Allocation;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which rows a leader may send, and the cost of its self-checks. */
class KeySelfCheckTest {
    private static final Ballot BALLOT = Ballot.of(1, 2, 1);

    private final List<ReplicaRequest<?>> sent = new ArrayList<>();
    private final ReplicaClient client = (worker, request) -> {
        sent.add(request);
        return Future.failedFuture("no replica is reachable");
    };
    private final LaneResources lane = new LaneResources(
            ConsensusFixtures.environment(1, client, new ManualScheduler(), ConsensusSettings.DEFAULT));
    private final Leader leader =
            new Leader(lane, 0, PartitionConfig.of(1, WorkerSet.of(1, 2, 3)), BALLOT, new BallotGenerator(1, BALLOT));
    private final KeyQueue queue = leader.cache().get(Bytes.utf8("k"));

    private static Row row(int round, long step, String value) {
        return TestRows.value(new RowStamp(Ballot.of(1, round, 1), step), value);
    }

    private void propose(int chosenRound, Row next) {
        queue.chosenRow().restore(Optional.of(row(chosenRound, 5, "chosen")), true);
        queue.propose(next, "a test");
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 4", "2, 2, 5", "1, 1, 6", "2, 3, 6"})
    void aStampThatDoesNotRiseUnderTheOwnBallotIsNotSent(int chosenRound, int round, int step) {
        propose(chosenRound, row(round, step, "secret"));
        List<String> facts = SelfCheckFailures.take();
        assertEquals(1, facts.size());
        assertFalse(facts.get(0).contains("secret"));
        assertEquals(List.of(), sent);
        assertTrue(leader.leadership().hasEnded());
    }

    @ParameterizedTest
    @CsvSource({"2, 6, next", "1, 5, chosen", "2, 5, chosen"})
    void aWriteOrARestampIsSent(int chosenRound, int step, String value) {
        propose(chosenRound, row(2, step, value));
        assertEquals(3, sent.size());
    }

    @Test
    void theChecksAllocateNothing() {
        queue.chosenRow().restore(Optional.of(row(2, 5, "chosen")), true);
        AcceptRound round = new AcceptRound(leader.leadership(), null, queue, row(2, 6, "next"));
        PendingOperation pending = new PendingOperation(null, null, null);
        pending.answerFrom(queue.chosenRow());
        OperationOutcome read = queue.chosenRow().readOutcome();
        OperationOutcome written = new OperationOutcome.Done(null);
        Allocation.assertAtMost(1_000, () -> {
            for (int i = 0; i < 1_000; i++) {
                assertTrue(round.raisesStamp() && pending.restsOnChosenRow(read) && pending.restsOnChosenRow(written));
            }
        });
    }
}
