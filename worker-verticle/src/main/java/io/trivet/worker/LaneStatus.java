package io.trivet.worker;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.worker.store.PostgresStore;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * How a lane is, as it tells its process several times a second.
 *
 * @param problem a sentence when it is not well, else empty
 * @param syncedEpochs partition to epoch
 * @param verifiedPartitions how many of the partitions led are verified
 * @param missedKeys how many keys are noted as missing at some member
 * @param seenLineages what was heard of other workers' databases since the last report
 */
record LaneStatus(
        Status storeStatus,
        String problem,
        Map<Integer, Ballot> leaderships,
        Map<Integer, Integer> syncedEpochs,
        int verifiedPartitions,
        int missedKeys,
        Optional<PostgresStore.Stats> storeStats,
        Map<UUID, DatabaseLineage> seenLineages) {
    static final LaneStatus NOT_STARTED = new LaneStatus(
            Status.UNAVAILABLE, "it has not started yet", Map.of(), Map.of(), 0, 0, Optional.empty(), Map.of());
}
