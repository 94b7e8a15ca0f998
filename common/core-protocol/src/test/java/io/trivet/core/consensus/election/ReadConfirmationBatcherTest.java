package io.trivet.core.consensus.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.election.ReadConfirmation.Vote;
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
class ReadConfirmationBatcherTest {
    private static final long HEDGE = ConsensusSettings.DEFAULT.times().hedgeMillis();

    private final ManualScheduler scheduler = new ManualScheduler();
    private final List<SentRequest> sent = new ArrayList<>();
    private final ReplicaEnvironment env =
            ConsensusFixtures.environment(1, new ManualClient(), scheduler, ConsensusSettings.DEFAULT);
    private final ReadConfirmationBatcher.QuorumSelector selector = new ReadConfirmationBatcher.QuorumSelector(env);

    private record SentRequest(int worker, List<PartitionBallot> ballots, Promise<ReplicaResponse> response) {
        void confirms(PartitionBallot... refused) {
            response.complete(new ReplicaResponse.Confirmed(List.of(refused)));
        }
    }

    private final class ManualClient implements ReplicaClient {
        @Override
        public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
            Promise<ReplicaResponse> response = Promise.promise();
            sent.add(new SentRequest(worker, ((ReplicaRequest.Confirm) request).ballots(), response));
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

    private static PartitionBallot partitionBallot(int partition) {
        return new PartitionBallot(partition, ballot(partition));
    }

    private Vote vote(int partition, Promise<Void> won) {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));
        return new Vote(
                new Proposer(env, partition, config, ballot(partition), by -> won.fail("refused by " + by)), won);
    }

    private Future<Void> startRound(Vote... votes) {
        return new ReadConfirmationBatcher.Round(env, selector, List.of(votes)).start();
    }

    private SentRequest of(int worker, int at) {
        return sent.stream().filter(one -> one.worker == worker).toList().get(at);
    }

    @Test
    void asksEachLaneOfAQuorumOnceAboutAllOfItsPartitions() {
        Promise<Void> one = Promise.promise();
        Promise<Void> two = Promise.promise();
        Promise<Void> three = Promise.promise();
        Future<Void> answered = startRound(vote(3, one), vote(12, two), vote(5, three));
        assertEquals(4, sent.size());
        assertEquals(List.of(partitionBallot(3), partitionBallot(5)), of(2, 0).ballots);
        assertEquals(List.of(partitionBallot(12)), of(2, 1).ballots);
        of(1, 0).confirms();
        assertFalse(one.future().isComplete(), "the leader alone is not a quorum");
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
        startRound(vote(3, one), vote(5, two));
        of(1, 0).confirms();
        of(2, 0).confirms(new PartitionBallot(3, Ballot.of(1, 99, 2)));
        assertTrue(one.future().failed());
        assertTrue(two.future().succeeded());
    }

    /** The round cancels its timer here, so nothing else would complete it. */
    @Test
    void completesWhenAllVotesAreDoneDespiteASilentReplica() {
        Promise<Void> won = Promise.promise();
        Future<Void> answered = startRound(vote(3, won));
        of(1, 0).confirms(new PartitionBallot(3, Ballot.of(1, 99, 2)));
        assertTrue(won.future().failed());
        assertTrue(answered.isComplete());
    }

    @Test
    void skipsASilentReplicaAfterTheHedgeDelay() {
        Promise<Void> won = Promise.promise();
        Future<Void> answered = startRound(vote(3, won));
        of(1, 0).confirms();
        scheduler.advance(HEDGE - 1);
        assertFalse(answered.isComplete());
        scheduler.advance(1);
        assertTrue(answered.isComplete());
        assertEquals(List.of(1, 2, 2, 3), sent.stream().map(SentRequest::worker).toList());
        of(3, 0).confirms();
        assertTrue(won.future().succeeded());
        sent.clear();
        startRound(vote(5, Promise.promise()));
        assertEquals(List.of(1, 3), sent.stream().map(SentRequest::worker).toList());
    }

    @Test
    void aVoteWithoutAQuorumTimesOut() {
        Promise<Void> won = Promise.promise();
        startRound(vote(3, won));
        of(1, 0).confirms();
        scheduler.advance(2 * ConsensusSettings.DEFAULT.times().quorumTimeoutMillis());
        assertTrue(won.future().failed());
        int before = sent.size();
        scheduler.advance(60_000);
        assertEquals(before, sent.size());
    }
}
