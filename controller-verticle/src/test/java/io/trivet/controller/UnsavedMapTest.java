package io.trivet.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.leader.ReplicatedClusterMap;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller leaves the map voters in a later epoch, and crashes before any node has saved a map that names it. */
final class UnsavedMapTest {
    private final ControllerFixture fixture = new ControllerFixture();
    private ClusterMap saved;
    private PartitionConfig later;
    private ReplicatedClusterMap crashing;

    @BeforeEach
    void bootstrap() {
        ControllerFixture.TestController first = fixture.addController("c1");
        fixture.addWorkers(1, 3);
        fixture.advance(3_000);
        first.node.freeze(600_000);
        saved = first.map();
        later = saved.mapVoters().beginChange(WorkerSet.of(0, 1));
        int number = WorkerSet.CONTROLLER_BIT;
        ReplicaEnvironment environment = new ReplicaEnvironment(
                number,
                1,
                (worker, request) -> fixture.workers.get(worker).replica.handle(request),
                fixture.workers.get(0).node.scheduler(),
                () -> 0,
                ConsensusSettings.DEFAULT,
                ConsensusListener.NONE);
        crashing = ReplicatedClusterMap.prepare(
                environment, saved.mapVoters(), new BallotGenerator(number, Ballot.of(0, 9, number)), Release.OWN);
        fixture.advance(500);
    }

    private ControllerFixture.TestController crashAndStartAnother() {
        crashing.reconfigure(later);
        fixture.advance(500);
        crashing.resign("crashed");
        ControllerFixture.TestController next = fixture.addController("c2");
        fixture.advance(30_000);
        return next;
    }

    @Test
    void theNextControllerFindsAChosenMap() {
        crashing.update(known -> Optional.of(saved.withMapVoters(later)));
        fixture.advance(500);

        assertTrue(crashAndStartAnother().map().version() > saved.version() + 1);
    }

    @Test
    void theNextControllerDoesNotFollowAConfigThatARecoveryCouldHaveLeft() {
        later = saved.mapVoters().recoverFrom(WorkerSet.of(0, 1));
        crashing.update(known -> Optional.of(saved.withMapVoters(later)));
        fixture.advance(500);

        ControllerFixture.TestController next = crashAndStartAnother();

        assertEquals(saved, next.map());
        assertFalse(next.mapManager.isLeading());
    }
}
