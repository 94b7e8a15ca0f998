package io.trivet.refill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.MembershipSamples;
import io.trivet.worker.store.SavedMap;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Worker 3 is the new database of w1, which was worker 1. */
final class RefillProgressTest {
    private static final UUID NEW = MembershipSamples.identity(3);

    private static long movesLeft(ClusterMap map) {
        return RefillProgress.movesLeft(new SavedMap(NEW, Optional.of(map))).orElse(-1);
    }

    @Test
    void aRefillEndsWhenTheNewDatabaseVotesInPlaceOfTheOld() {
        ClusterMap map = MembershipSamples.map(1);
        assertEquals(-1, movesLeft(map));

        map = map.withWorker(new WorkerInfo(3, NEW, "w1", 1, 0, WorkerInfo.State.ACTIVE, "http://w1", "z"));
        PartitionConfig moving = map.config(0).beginChange(WorkerSet.of(0, 2, 3));
        assertEquals(2, movesLeft(map));

        map = map.withMapVoters(moving.completeChange());
        assertEquals(1, movesLeft(map.withPartition(0, moving, 0)));
        assertEquals(1, movesLeft(map.withPartition(0, PartitionConfig.of(2, WorkerSet.of(0, 2)), 0)));
        assertEquals(0, movesLeft(map.withPartition(0, moving.completeChange(), 0)));
    }
}
