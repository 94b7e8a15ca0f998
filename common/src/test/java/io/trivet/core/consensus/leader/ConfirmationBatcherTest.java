package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.leader.ReadConfirmation.Vote;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaRequest.PartitionBallot;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Worker 1 leads partitions on workers 1 to 3. Partitions 0 to 9 are in one lane, and the rest in another. */
class ConfirmationBatcherTest {
    private static final long HEDGE = ConsensusSettings.DEFAULT.times().hedgeMillis();

    private final ManualScheduler scheduler = new ManualScheduler();
    private final List<Asked> asked = new ArrayList<>();
    private final ReplicaEnvironment env =
            ConsensusFixtures.environment(1, new ByHand(), scheduler, ConsensusSettings.DEFAULT);
    private final ConfirmationBatcher.QuorumSelector quickest = new ConfirmationBatcher.QuorumSelector(env);

    private record Asked(int worker, List<PartitionBallot> ballots, Promise<ReplicaResponse> response) {
        void confirms(PartitionBallot... refused) {
            response.complete(new ReplicaResponse.Confirmed(List.of(refused)));
        }
    }

    private final class ByHand implements ReplicaClient {
        @Override
        public Future<ReplicaResponse> send(int worker, ReplicaRequest request) {
            Promise<ReplicaResponse> response = Promise.promise();
            asked.add(new Asked(worker, ((ReplicaRequest.Confirm) request).ballots(), response));
            return response.future();
        }

        @Override
        public String laneOf(int worker, int partition) {
            return partition < 10 ? "one" : "another";
        }
    }

    private static Ballot ballot(int partition) {
        return Ballot.of(1, 10 + partition, 1);
    }

    private static PartitionBallot held(int partition) {
        return new PartitionBallot(partition, ballot(partition));
    }

    private Vote vote(int partition, Promise<Void> won) {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));
        return new Vote(
                new Proposer(env, partition, config, ballot(partition), by -> won.fail("refused by " + by)), won);
    }

    private Future<Void> call(Vote... votes) {
        return new ConfirmationBatcher.Round(env, quickest, List.of(votes)).start();
    }

    private Asked of(int worker, int at) {
        return asked.stream().filter(one -> one.worker == worker).toList().get(at);
    }

    @Test
    void asksEachLaneOfAQuorumOnceAboutAllOfItsPartitions() {
        Promise<Void> one = Promise.promise();
        Promise<Void> two = Promise.promise();
        Promise<Void> three = Promise.promise();
        Future<Void> answered = call(vote(3, one), vote(12, two), vote(5, three));
        assertEquals(4, asked.size());
        assertEquals(List.of(held(3), held(5)), of(2, 0).ballots);
        assertEquals(List.of(held(12)), of(2, 1).ballots);
        of(1, 0).confirms();
        assertFalse(one.future().isComplete(), "the leader alone is no quorum");
        of(2, 0).confirms();
        assertTrue(one.future().succeeded() && three.future().succeeded());
        assertFalse(two.future().isComplete() || answered.isComplete());
        of(1, 1).confirms();
        of(2, 1).confirms();
        assertTrue(two.future().succeeded() && answered.isComplete());
    }

    @Test
    void aHigherBallotEndsTheVoteThatItRefusesAndNoOther() {
        Promise<Void> one = Promise.promise();
        Promise<Void> two = Promise.promise();
        call(vote(3, one), vote(5, two));
        of(1, 0).confirms();
        of(2, 0).confirms(new PartitionBallot(3, Ballot.of(1, 99, 2)));
        assertTrue(one.future().failed());
        assertTrue(two.future().succeeded());
    }

    /** The round cancels its timer here, so nothing else would complete it. */
    @Test
    void isAnsweredWhenItsVotesAreOverThoughSomebodyIsSilent() {
        Promise<Void> won = Promise.promise();
        Future<Void> answered = call(vote(3, won));
        of(1, 0).confirms(new PartitionBallot(3, Ballot.of(1, 99, 2)));
        assertTrue(won.future().failed());
        assertTrue(answered.isComplete());
    }

    @Test
    void whoIsSilentKeepsTheNextOneWaitingForTheHedgeOnlyAndIsPassedBy() {
        Promise<Void> won = Promise.promise();
        Future<Void> answered = call(vote(3, won));
        of(1, 0).confirms();
        scheduler.advance(HEDGE - 1);
        assertFalse(answered.isComplete());
        scheduler.advance(1);
        assertTrue(answered.isComplete());
        assertEquals(List.of(1, 2, 2, 3), asked.stream().map(Asked::worker).toList());
        of(3, 0).confirms();
        assertTrue(won.future().succeeded());
        asked.clear();
        call(vote(5, Promise.promise()));
        assertEquals(List.of(1, 3), asked.stream().map(Asked::worker).toList());
    }

    @Test
    void aVoteWithoutAQuorumIsLostInTheEnd() {
        Promise<Void> won = Promise.promise();
        call(vote(3, won));
        of(1, 0).confirms();
        scheduler.advance(2 * ConsensusSettings.DEFAULT.times().quorumTimeoutMillis());
        assertTrue(won.future().failed());
        int before = asked.size();
        scheduler.advance(60_000);
        assertEquals(before, asked.size());
    }
}
