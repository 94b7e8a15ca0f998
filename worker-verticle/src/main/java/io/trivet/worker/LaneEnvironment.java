package io.trivet.worker;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.membership.WorkerDirectory;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.worker.store.StoreContext;

/**
 * What a lane is handed by its process.
 *
 * @param session of the process, so that a ballot has one owner
 * @param lanes how many there are: partition {@code p} is of lane {@code p mod lanes}, the map's own of lane 0
 */
record LaneEnvironment(
        int index,
        int lanes,
        long session,
        StoreContext storeContext,
        WorkerState.CommitCounter commitCounter,
        WorkerDirectory directory,
        Tuning tuning,
        LaneEvents events) {

    /**
     * Milliseconds, and what the protocol lets one tune.
     *
     * @param stallMillis without an answer to a commit after which the lane leads no more
     * @param reconnectMillis between two attempts
     * @param responseTimeoutMillis how long another worker's answer is waited for
     */
    record Tuning(long stallMillis, long reconnectMillis, long responseTimeoutMillis, ConsensusSettings consensus) {}

    boolean owns(int partition) {
        return EventBusAddresses.laneOf(partition, lanes) == index;
    }
}
