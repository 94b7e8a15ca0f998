package io.trivet.worker.role;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.worker.store.PostgresStore;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The snapshot that a lane sends to the worker's main event loop several times a second.
 *
 * @param problem the reason why the lane is unhealthy, or an empty string
 * @param syncedEpochs for each partition, the epoch in which its joining replicas were synced
 * @param verifiedPartitions the number of leaders that have verified their own rows
 * @param missedKeys the number of keys that some replica is known to have missed
 * @param foundBehind the other workers that may lack many rows
 * @param seenLineages the lineages that other workers have reported since the last snapshot
 */
record LaneStatus(
        Status storeStatus,
        String problem,
        Map<Integer, Ballot> leaderships,
        Map<Integer, Integer> syncedEpochs,
        int verifiedPartitions,
        int missedKeys,
        WorkerSet foundBehind,
        int keysInDoubt,
        long tombstones,
        Optional<PostgresStore.Stats> storeStats,
        Map<UUID, DatabaseLineage> seenLineages) {
    static final LaneStatus NOT_STARTED = new LaneStatus(
            Status.UNAVAILABLE,
            "the worker is starting",
            Map.of(),
            Map.of(),
            0,
            0,
            WorkerSet.empty(),
            0,
            0,
            Optional.empty(),
            Map.of());
}
