package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.planning.ClusterHealth;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.Impairments;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers 0 and 1 send heartbeats and worker 2 is silent, unless a test changes that. */
final class LostWorkerDetectorTest {
    private static final long GRACE = 30_000;

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode localNode = network.addNode("c1", 5_000);
    private final InMemoryNode zero = network.addNode("w0", 0);
    private final InMemoryNode one = network.addNode("w1", 0);
    private final InMemoryNode two = network.addNode("w2", 0);
    private final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    private final LostWorkerDetector availability = new LostWorkerDetector(
            localNode.nodeList(), localNode.scheduler(), new FailureDetectionSettings(2_000, 6_000, GRACE));
    private Status workerOneStatus = Status.HEALTHY;
    private ClusterMap map = MembershipSamples.map(4);

    LostWorkerDetectorTest() {
        maps.offer(map);
        availability.start(maps);
        zero.startHeartbeats(() -> MembershipSamples.worker(zero, 0, 1, 1, Map.of()));
        one.startHeartbeats(() -> worker(one, 1, OptionalInt.of(1), workerOneStatus, Map.of(3, 7)));
    }

    private static Heartbeat worker(
            InMemoryNode at, int database, OptionalInt number, Status status, Map<Integer, Integer> synced) {
        return new Heartbeat(
                MembershipSamples.node(Heartbeat.Role.WORKER, at.session(), at.session(), number, 1),
                Optional.of(new Heartbeat.Cluster(MembershipSamples.CLUSTER, 1)),
                Optional.of(MembershipSamples.lineage(database, 1, 0)),
                1,
                new PartitionReport(Map.of(), synced, 0, 0, Impairments.NONE, WorkerSet.empty(), WorkerSet.empty()),
                new StoreReport(status, "", 0, 0, 0),
                0,
                0);
    }

    private ClusterHealth health() {
        return availability.clusterHealth(map);
    }

    private static WorkerSet workers(int... numbers) {
        return WorkerSet.of(numbers);
    }

    @Test
    void aHealthyWorkerIsUp() {
        network.advance(1_000);
        assertEquals(workers(0, 1), health().up());
        assertEquals(workers(), health().down());
    }

    @Test
    void aSilentWorkerIsDownAndThenLost() {
        network.advance(5_900);
        assertEquals(workers(), health().down());
        network.advance(600);
        assertEquals(workers(2), health().down());
        assertEquals(workers(), health().lost());
        network.advance(GRACE);
        assertEquals(workers(2), health().lost());
    }

    @Test
    void theGracePeriodRestartsWhenAWorkerReturns() {
        network.advance(GRACE);
        two.startHeartbeats(() -> MembershipSamples.worker(two, 2, 1, 1, Map.of()));
        network.advance(2_000);
        assertEquals(workers(0, 1, 2), health().up());
        two.freeze(GRACE);
        network.advance(GRACE - 1_000);
        assertEquals(workers(2), health().down());
        assertEquals(workers(), health().lost());
    }

    @Test
    void aWorkerWithoutItsDatabaseCountsAsSilent() {
        network.advance(1_000);
        workerOneStatus = Status.UNAVAILABLE;
        network.advance(3_000);
        assertEquals(workers(0), health().up());
        network.advance(4_000);
        assertEquals(workers(1, 2), health().down());
    }

    @Test
    void aWorkerBeforeItsLineageCheckCountsAsSilent() {
        two.startHeartbeats(() -> worker(two, 2, OptionalInt.empty(), Status.HEALTHY, Map.of()));
        network.advance(7_000);
        assertEquals(workers(2), health().down());
    }

    @Test
    void afterALocalFreezeNoWorkerIsDownBeforeAFullTimeout() {
        network.advance(1_000);
        localNode.freeze(60_000);
        network.advance(60_000);
        assertEquals(workers(), health().down());
        network.advance(5_900);
        assertEquals(workers(), health().down());
        network.advance(700);
        assertEquals(workers(2), health().down());
        assertEquals(workers(), health().lost());
    }

    @Test
    void afterALocalFreezeNoWorkerIsUpUntilOldHeartbeatsExpire() {
        two.startHeartbeats(() -> MembershipSamples.worker(two, 2, 1, 1, Map.of()));
        network.advance(1_000);
        assertEquals(workers(0, 1, 2), health().up());
        localNode.freeze(60_000);
        network.advance(1_000);
        two.freeze(GRACE * 10);
        network.advance(59_000);
        assertEquals(workers(), health().up());
        network.advance(2_400);
        assertEquals(workers(), health().up(), "old heartbeats may still be arriving");
        network.advance(200);
        assertEquals(workers(0, 1), health().up());
    }

    @ParameterizedTest
    @CsvSource({"w2, LOW, false", "w2, FULL, true", "w3, LOW, true", "w3, OK, false"})
    void onlyARefillGoesOnWithALowDisk(String name, DiskLevel disk, boolean isShort) {
        map = map.withWorker(
                new WorkerInfo(3, MembershipSamples.identity(3), name, 1, 0, WorkerInfo.State.ACTIVE, "", ""));
        maps.offer(map);
        two.startHeartbeats(() ->
                MembershipSamples.withStorage(MembershipSamples.worker(two, 3, 1, 1, Map.of()), Status.HEALTHY, disk));
        network.advance(1_000);
        assertEquals(isShort, health().shortOfDisk().contains(3));
    }

    @Test
    void aReplacedWorkerIsLostAtOnce() {
        map = map.withWorker(
                new WorkerInfo(3, MembershipSamples.identity(9), "w2", 1, 0, WorkerInfo.State.ACTIVE, "", ""));
        maps.offer(map);
        network.advance(7_000);
        assertEquals(workers(), health().lost());
        two.startHeartbeats(() -> worker(two, 9, OptionalInt.of(3), Status.HEALTHY, Map.of()));
        network.advance(1_000);
        assertEquals(workers(2), health().lost());
    }

    @Test
    void anOperatorCanMarkDownWorkersLost() {
        network.advance(7_000);
        availability.markDownWorkersLost();
        assertEquals(workers(2), health().lost());
    }

    @Test
    void collectsSyncedEpochsFromHeartbeats() {
        network.advance(1_000);
        assertEquals(Map.of(3, 7), health().syncedEpochs());
    }

    @Test
    void aNewWorkerGetsTimeToStart() {
        LostWorkerDetector beforeBootstrap = new LostWorkerDetector(
                localNode.nodeList(), localNode.scheduler(), new FailureDetectionSettings(2_000, 6_000, 0));
        beforeBootstrap.start(new ClusterMapTracker(Release.OWN));
        workerOneStatus = Status.UNAVAILABLE;
        network.advance(10_000);
        assertEquals(workers(2), beforeBootstrap.clusterHealth(map).lost());
        network.advance(7_000);
        assertEquals(workers(1, 2), beforeBootstrap.clusterHealth(map).lost());
    }
}
