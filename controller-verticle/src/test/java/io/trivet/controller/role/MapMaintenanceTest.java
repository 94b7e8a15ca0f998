package io.trivet.controller.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.planning.Planner;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.LostWorkerDetector;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.StoreReport;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Workers 0, 1 and 2 hold all partitions. Every proposed map takes effect at once. */
final class MapMaintenanceTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode localNode = network.addNode("c1", 5_000);
    private final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    private final LostWorkerDetector availability = new LostWorkerDetector(
            localNode.nodeList(), localNode.scheduler(), new FailureDetectionSettings(2_000, 6_000, 600_000));
    private final MapMaintenance maintenance = new MapMaintenance(
            new WorkerDiscovery(localNode.nodeList()),
            availability,
            new Planner.Settings(3, 100),
            localNode.scheduler()::nowMillis);

    MapMaintenanceTest() {
        maps.offer(MembershipSamples.map(3));
        availability.start(maps);
        startWorker(0, 0, "w0", 1);
        startWorker(1, 1, "w1", 1);
    }

    private void startWorker(int database, int number, String name, long incarnation) {
        InMemoryNode node = network.addNode(name + "-" + database + "-" + incarnation, 0);
        node.startHeartbeats(() -> new Heartbeat(
                MembershipSamples.node(Role.WORKER, name, node.session(), OptionalInt.of(number), 1),
                Optional.of(new Heartbeat.Cluster(MembershipSamples.CLUSTER, 1)),
                Optional.of(MembershipSamples.lineage(database, incarnation, 10)),
                1,
                PartitionReport.NONE,
                StoreReport.NONE,
                0,
                0));
    }

    private ClusterMap map() {
        return maps.newest().orElseThrow();
    }

    private void advance(long millis) {
        for (long passed = 0; passed < millis; passed += 500) {
            network.advance(500);
            localNode.scheduler().deliver(() -> maintenance.next(map()).ifPresent(maps::offer));
        }
    }

    private WorkerInfo worker(int number) {
        return map().worker(number).orElseThrow();
    }

    @Test
    void recordsARestartOnce() {
        startWorker(2, 2, "w2", 4);
        advance(3_000);
        assertEquals(4, worker(2).incarnation());
        assertEquals(10, worker(2).commitCount());
        long version = map().version();
        advance(20_000);
        assertEquals(version, map().version(), "further heartbeats do not change the map");
    }

    @Test
    void addsAReplacementAndRemovesTheOldWorkerOnceItIsEmpty() {
        advance(7_000);
        assertEquals(WorkerInfo.State.ACTIVE, worker(2).state());
        startWorker(9, 3, "w2", 1);
        advance(3_000);
        assertEquals(MembershipSamples.identity(9), worker(3).identity());
        assertEquals(WorkerInfo.State.ACTIVE, worker(2).state(), "its partitions have not moved yet");
        ClusterMap moved = map();
        for (int partition = 0; partition < 3; partition++) {
            moved = completeMove(moved, partition);
        }
        maps.offer(moved.withMapVoters(moved.mapVoters().completeChange()));
        advance(1_000);
        assertEquals(WorkerInfo.State.REMOVED, worker(2).state());
    }

    @Test
    void theGapsOfAMoveDelayOnlyThePlanner() {
        startWorker(2, 2, "w2", 1);
        advance(10_000);
        maps.offer(map().withWorker(MembershipSamples.worker(3))
                .withPartition(0, map().config(0).beginChange(WorkerSet.of(0, 1, 3)), 0));
        List<ClusterMap.Assignment> moving = map().partitions();

        startWorker(3, 3, "w3", 4);
        advance(MovePacer.MAX_PAUSE_MILLIS);
        assertEquals(4, worker(3).incarnation());
        assertEquals(moving, map().partitions());

        advance(1_000);
        assertNotEquals(moving, map().partitions());
    }

    /** This happens when an operator copies a settings file. */
    @Test
    void rejectsAWorkerWithTheNameOfALiveWorker() {
        startWorker(2, 2, "w2", 1);
        startWorker(9, 3, "w2", 1);
        advance(10_000);
        assertTrue(map().worker(3).isEmpty());
        assertEquals(WorkerInfo.State.ACTIVE, worker(2).state());
    }

    /** Removed workers never return, so the recovery waits only for the survivor. */
    @Test
    void completesARecoveryWhenASilentSurvivorReturns() {
        ClusterMap withoutQuorum = map().withWorker(MembershipSamples.worker(3).withState(WorkerInfo.State.REMOVED))
                .withWorker(MembershipSamples.worker(4).withState(WorkerInfo.State.REMOVED))
                .withPartition(0, PartitionConfig.of(1, WorkerSet.of(2, 3, 4)), 2);
        maps.offer(withoutQuorum);
        advance(10_000);
        assertEquals(WorkerSet.of(2, 3, 4), map().config(0).voters());
        assertFalse(map().wasRecovered());
        startWorker(2, 2, "w2", 1);
        advance(3_000);
        assertEquals(WorkerSet.of(2), map().config(0).voters());
        assertTrue(map().wasRecovered());
    }

    private static ClusterMap completeMove(ClusterMap map, int partition) {
        int leader = map.config(partition).nextVoters().get(0);
        return map.withPartition(partition, map.config(partition).completeChange(), leader);
    }
}
