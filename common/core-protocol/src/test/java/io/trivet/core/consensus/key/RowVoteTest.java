package io.trivet.core.consensus.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when worker 1, the verified leader of three voters, blames its own disk. */
final class RowVoteTest {
    private static final Ballot BALLOT = Ballot.of(1, 9, 1);

    private final LaneResources lane =
            new LaneResources(ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), ConsensusSettings.DEFAULT));
    private final Leader leader =
            new Leader(lane, 0, PartitionConfig.of(1, WorkerSet.of(1, 2, 3)), BALLOT, new BallotGenerator(1, BALLOT));
    private final RowVote vote = new RowVote(leader.leadership().proposer(), true);

    private static Optional<Row> valueOfRound(int round) {
        return Optional.of(TestRows.value(TestRows.stamp(round, 1), "v"));
    }

    private WorkerSet blamed(Optional<Row> own, Optional<Row> second, Optional<Row> third) {
        vote.add(1, new ReplicaResponse.Rows(List.of(own)));
        vote.add(2, new ReplicaResponse.Rows(List.of(second)));
        vote.add(3, new ReplicaResponse.Rows(List.of(third)));
        return vote.wrongReplicas();
    }

    @Test
    void blamesTheLeaderIfTheOthersHaveTheSameNewerRow() {
        assertEquals(WorkerSet.of(1), blamed(valueOfRound(1), valueOfRound(2), valueOfRound(2)));
    }

    @Test
    void blamesNobodyIfTheOthersHaveDifferentOrphans() {
        assertEquals(WorkerSet.empty(), blamed(valueOfRound(1), valueOfRound(2), valueOfRound(3)));
    }

    @Test
    void blamesNobodyIfTheLeaderHasMissedAPurgeAndAnotherVoterHasAnOrphan() {
        Row tombstone = TestRows.tombstone("k", 1, 1).row();
        vote.setMetadata(PartitionMetadata.NONE.covering(tombstone));
        assertEquals(WorkerSet.empty(), blamed(Optional.of(tombstone), valueOfRound(2), Optional.empty()));
    }
}
