package io.trivet.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.planning.Planner;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.membership.WorkerAvailability;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.StoreReport;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Workers 0, 1 and 2 hold everything; the maps that are made are seen at once. */
final class MapMaintenanceTest {
    private final InMemoryNetwork street = new InMemoryNetwork();
    private final InMemoryNode here = street.addNode("c1", 5_000);
    private final ClusterMapTracker maps = new ClusterMapTracker();
    private final WorkerAvailability attendance = new WorkerAvailability(
            here.nodeList(), here.scheduler(), new FailureDetectionSettings(2_000, 6_000, 600_000));
    private final MapMaintenance upkeep =
            new MapMaintenance(new WorkerDiscovery(here.nodeList()), attendance, new Planner.Settings(3, 100));

    MapMaintenanceTest() {
        maps.offer(MembershipSamples.map(3));
        attendance.start(maps);
        pulse(0, 0, "w0", 1);
        pulse(1, 1, "w1", 1);
    }

    private void pulse(int database, int number, String name, long incarnation) {
        InMemoryNode at = street.addNode(name + "-" + database + "-" + incarnation, 0);
        at.startHeartbeats(() -> new Heartbeat(
                MembershipSamples.node(Role.WORKER, name, at.session(), OptionalInt.of(number), 1),
                Optional.of(MembershipSamples.CLUSTER),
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

    private void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 500) {
            street.advance(500);
            here.scheduler().deliver(() -> upkeep.next(map()).ifPresent(maps::offer));
        }
    }

    private WorkerInfo worker(int number) {
        return map().worker(number).orElseThrow();
    }

    @Test
    void aWorkerThatWasStartedAnewIsWrittenDownOnce() {
        pulse(2, 2, "w2", 4);
        pass(3_000);
        assertEquals(4, worker(2).incarnation());
        assertEquals(10, worker(2).beat());
        long version = map().version();
        pass(20_000);
        assertEquals(version, map().version(), "a beat alone makes no map");
    }

    @Test
    void whoCameInAnothersPlaceIsTakenInAndTheOtherIsRetiredWhenItHoldsNothing() {
        pass(7_000);
        assertEquals(WorkerInfo.State.ACTIVE, worker(2).state());
        pulse(9, 3, "w2", 1);
        pass(3_000);
        assertEquals(MembershipSamples.identity(9), worker(3).identity());
        assertEquals(WorkerInfo.State.ACTIVE, worker(2).state(), "its partitions have not moved yet");
        ClusterMap moved = map();
        for (int partition = 0; partition < 3; partition++) {
            moved = done(moved, partition);
        }
        maps.offer(moved.withMapVoters(moved.mapVoters().completeChange()));
        pass(1_000);
        assertEquals(WorkerInfo.State.REMOVED, worker(2).state());
    }

    /** By mistake, as when a file of settings was copied. */
    @Test
    void whoHasTheNameOfOneThatIsThereIsNotTakenIn() {
        pulse(2, 2, "w2", 1);
        pulse(9, 3, "w2", 1);
        pass(10_000);
        assertTrue(map().worker(3).isEmpty());
        assertEquals(WorkerInfo.State.ACTIVE, worker(2).state());
    }

    /** Who is removed never comes back, so there is nothing else to wait for. */
    @Test
    void whatWasToBeRecoveredWithASilentSurvivorIsWhenItIsHeard() {
        ClusterMap torn = map().withWorker(MembershipSamples.worker(3).withState(WorkerInfo.State.REMOVED))
                .withWorker(MembershipSamples.worker(4).withState(WorkerInfo.State.REMOVED))
                .withPartition(0, PartitionConfig.of(1, WorkerSet.of(2, 3, 4)), 2);
        maps.offer(torn);
        pass(10_000);
        assertEquals(WorkerSet.of(2, 3, 4), map().config(0).voters());
        assertFalse(map().wasRecovered());
        pulse(2, 2, "w2", 1);
        pass(3_000);
        assertEquals(WorkerSet.of(2), map().config(0).voters());
        assertTrue(map().wasRecovered());
    }

    private static ClusterMap done(ClusterMap map, int partition) {
        int primary = map.config(partition).nextVoters().get(0);
        return map.withPartition(partition, map.config(partition).completeChange(), primary);
    }
}
