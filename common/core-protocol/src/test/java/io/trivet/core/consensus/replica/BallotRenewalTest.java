package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests ballot renewals of worker 1, which leads three replicas. */
final class BallotRenewalTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final ConsensusSettings ONE_UNPACKED_KEY = new ConsensusSettings(
            ConsensusSettings.Times.DEFAULT,
            new ConsensusSettings.Limits(8, new ConsensusSettings.Cache(1, 1 << 20, 1 << 20, 1 << 20), 100, 100, 10));

    private final ManualScheduler scheduler = new ManualScheduler();
    private final Map<Integer, LaneReplicas> replicas = new TreeMap<>();
    private final List<Bytes> learned = new ArrayList<>();
    private final Leader leader;
    private boolean replicasAreSilent;

    private final class Recorder extends SelfCheckFailures.Listener {
        @Override
        public void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {
            learned.add(key);
        }
    }

    BallotRenewalTest() {
        for (int worker = 1; worker <= 3; worker++) {
            ReplicaEnvironment env =
                    ConsensusFixtures.environment(worker, this::send, scheduler, ONE_UNPACKED_KEY, new Recorder());
            InMemoryStorage storage = new InMemoryStorage(new InMemoryRows(0));
            LaneReplicas lane = LaneReplicas.open(env, storage, any -> true).result();
            replicas.put(worker, lane);
            lane.applyMap(ConsensusFixtures.map(1));
        }
        replicas.get(1).tryToLead(0);
        scheduler.advance(1_000);
        leader = replicas.get(1).activeLeader(0).orElseThrow();
    }

    private Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
        Promise<ReplicaResponse> never = Promise.promise();
        return replicasAreSilent ? never.future() : replicas.get(worker).handle(request);
    }

    /** An expiry sweep can still be running when its leader resigns, and then asks for a renewal. */
    @Test
    void aLeaderThatHasResignedDoesNotLeadAgain() {
        leader.leadership().resign("a test");

        Future<Void> renewal = leader.leadership().renewBallot();
        scheduler.advance(1_000);

        assertTrue(leader.leadership().hasEnded());
        assertTrue(renewal.failed());
    }

    /** Another leader may have changed the row between the two ballots. */
    @Test
    void aPackedRowIsNotReportedAsLearnedBeforeTheNewBallotHasWon() {
        leader.cache().get(KEY).chosenRow().restore(Optional.empty(), true);
        leader.cache().get(Bytes.utf8("next")).chosenRow().restore(Optional.empty(), true);
        replicasAreSilent = true;
        leader.leadership().renewBallot();
        learned.clear();

        assertTrue(leader.cache().get(KEY).chosenRow().isKnown());
        assertEquals(List.of(), learned);
    }
}
