package io.trivet.core.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.impl.KeyHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterMapTest {

    private final ClusterMap map = SampleClusterMaps.small(8);

    @Test
    void aChangeMakesTheNextVersionAndLeavesTheMapAlone() {
        PartitionConfig config = map.config(5).beginChange(WorkerSet.of(0, 1, 2));
        ClusterMap next = map.withPartition(5, config, 2);

        assertEquals(1, map.version());
        assertEquals(2, next.version());
        assertEquals(new ClusterMap.Assignment(config, 2), next.assignment(5));
        assertEquals(PartitionConfig.of(0, WorkerSet.of(1, 2, 3)), map.config(5));
        assertEquals(map.assignment(4), next.assignment(4));
        assertEquals(
                3, next.withMapVoters(PartitionConfig.of(1, WorkerSet.of(3))).version());
    }

    @Test
    void severalChangesGoIntoOneVersion() {
        ClusterMap next = map.nextVersion()
                .worker(SampleClusterMaps.worker(4))
                .partition(0, map.config(0).beginChange(WorkerSet.of(0, 1, 4)), 4)
                .mapVoters(map.mapVoters().beginChange(WorkerSet.of(0, 1, 4)))
                .build();

        assertEquals(2, next.version());
        assertEquals(5, next.nextWorkerNumber());
        assertTrue(next.config(0).isJoining(4));
        assertTrue(next.config(ClusterMap.MAP_PARTITION).isJoining(4));
    }

    @Test
    void findsWorkersByNumberAndIdentity() {
        assertEquals(Optional.of(SampleClusterMaps.worker(2)), map.worker(2));
        assertEquals(Optional.of(SampleClusterMaps.worker(2)), map.worker(new UUID(7, 2)));
        assertEquals(Optional.empty(), map.worker(9));
    }

    @Test
    void findsThePartitionOfAKey() {
        byte[] key = "user:1".getBytes(UTF_8);

        assertEquals(KeyHash.partition(key, 8), map.partitionOf(key));
    }

    @Test
    void neverReusesAWorkerNumber() {
        ClusterMap grown = map.withWorker(SampleClusterMaps.worker(4));
        ClusterMap shrunk = grown.nextVersion().forgetWorker(4).build();

        assertEquals(5, shrunk.nextWorkerNumber());
        assertThrows(IllegalArgumentException.class, () -> shrunk.withWorker(SampleClusterMaps.worker(4)));
        WorkerInfo other = new WorkerInfo(3, new UUID(8, 8), "x", 1, 0, WorkerInfo.State.ACTIVE, "", "");
        assertThrows(IllegalArgumentException.class, () -> map.withWorker(other));
    }

    @Test
    void keepsTheHighestReportedLineage() {
        WorkerInfo worker = SampleClusterMaps.worker(1).withLineage(4, 70).withLineage(3, 60);

        assertEquals(4, worker.incarnation());
        assertEquals(70, worker.commitCount());
        assertEquals(worker, map.withWorker(worker).worker(1).orElseThrow());
    }

    @Test
    void aChangedConfigNeedsAHigherEpoch() {
        ClusterMap next = map.withPartition(0, map.config(0).withNextEpoch(), 0);

        assertThrows(IllegalArgumentException.class, () -> next.withPartition(0, map.config(0), 0));
        PartitionConfig other = PartitionConfig.of(1, WorkerSet.of(3));
        assertThrows(IllegalArgumentException.class, () -> next.withPartition(0, other, 3));
        assertThrows(IllegalArgumentException.class, () -> map.withMapVoters(PartitionConfig.of(0, WorkerSet.of(3))));
        assertEquals(1, next.withPartition(0, next.config(0), 1).assignment(0).preferredLeader());
    }

    @Test
    void rejectsReplicasOnUnknownWorkers() {
        PartitionConfig withUnknownWorker = PartitionConfig.of(1, WorkerSet.of(0, 1, 9));

        assertThrows(IllegalArgumentException.class, () -> map.withPartition(0, withUnknownWorker, 0));
        assertThrows(IllegalArgumentException.class, () -> map.withMapVoters(withUnknownWorker));
        assertThrows(
                IllegalArgumentException.class,
                () -> map.nextVersion().forgetWorker(0).build());
        assertThrows(IllegalArgumentException.class, () -> new ClusterMap.Assignment(withUnknownWorker, 2));
    }

    @Test
    void rejectsDuplicateIdentities() {
        WorkerInfo duplicate = new WorkerInfo(4, new UUID(7, 1), "twin", 1, 0, WorkerInfo.State.ACTIVE, "", "");

        assertThrows(IllegalArgumentException.class, () -> map.withWorker(duplicate));
    }

    @Test
    void copiesItsLists() {
        List<WorkerInfo> workers = new ArrayList<>(map.workers());
        ClusterMap copy = ClusterMap.initial(map.clusterId(), 3, workers, map.partitions(), map.mapVoters());
        workers.clear();

        assertEquals(map, copy);
    }

    @Test
    void refusesWorkersThatCannotBeStored() {
        UUID id = new UUID(1, 1);
        WorkerInfo.State active = WorkerInfo.State.ACTIVE;
        String tooLong = "ä".repeat(128);

        assertThrows(IllegalArgumentException.class, () -> new WorkerInfo(0x8000, id, "", 0, 0, active, "", ""));
        assertThrows(IllegalArgumentException.class, () -> new WorkerInfo(0, id, "", -1, 0, active, "", ""));
        assertThrows(IllegalArgumentException.class, () -> new WorkerInfo(0, id, "", 0, -1, active, "", ""));
        assertThrows(IllegalArgumentException.class, () -> new WorkerInfo(0, id, tooLong, 0, 0, active, "", ""));
        assertThrows(IllegalArgumentException.class, () -> new WorkerInfo(0, id, "", 0, 0, active, "\ud800", ""));
    }

    @Test
    void aNewClusterKeepsAGroupInOnePartition() {
        ClusterMap later = map.nextVersion().markRecovered().build();
        int partition = later.partitionOf("orders/@42/items/7".getBytes(UTF_8));

        assertEquals(OptionalInt.of(partition), later.partitionOfPrefix("users/@42/".getBytes(UTF_8)));
        assertEquals(OptionalInt.empty(), later.partitionOfPrefix("users/@42".getBytes(UTF_8)));
    }
}
