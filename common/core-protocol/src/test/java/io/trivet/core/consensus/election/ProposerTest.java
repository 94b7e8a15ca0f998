package io.trivet.core.consensus.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how worker 1 handles refused prepares, in a partition on workers 1 to 3. */
class ProposerTest {
    private static final Ballot BALLOT = Ballot.of(1, 5, 1);

    private final ReplicaEnvironment env =
            ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), ConsensusSettings.DEFAULT);
    private final List<Ballot> refusedBy = new ArrayList<>();
    private final Proposer proposer =
            new Proposer(env, 0, PartitionConfig.of(1, WorkerSet.of(1, 2, 3)), BALLOT, refusedBy::add);

    private void prepared(int worker, ReplicaResponse response) {
        proposer.onResponse(worker, proposer.prepareRequest(), response);
    }

    @Test
    void theSameBallotEndsAnAttemptThatHasNoQuorum() {
        prepared(1, new ReplicaResponse.Promised(Ballot.NONE));
        prepared(3, new ReplicaResponse.Refused(BALLOT));
        assertEquals(List.of(BALLOT), refusedBy);
        assertTrue(proposer.hasEnded());
    }

    /** The leader's own accept has overtaken its prepare (rule survive-own-refusal). */
    @Test
    void theSameBallotDoesNotEndALeadership() {
        prepared(1, new ReplicaResponse.Promised(Ballot.NONE));
        prepared(2, new ReplicaResponse.Promised(Ballot.NONE));
        prepared(3, new ReplicaResponse.Refused(BALLOT));
        assertEquals(List.of(), refusedBy);
        assertFalse(proposer.hasEnded());
    }

    @Test
    void aHigherBallotEndsALeadershipToo() {
        Ballot higher = Ballot.of(1, 6, 2);
        prepared(1, new ReplicaResponse.Promised(Ballot.NONE));
        prepared(2, new ReplicaResponse.Promised(Ballot.NONE));
        prepared(3, new ReplicaResponse.Refused(higher));
        assertEquals(List.of(higher), refusedBy);
        assertTrue(proposer.hasEnded());
    }
}
