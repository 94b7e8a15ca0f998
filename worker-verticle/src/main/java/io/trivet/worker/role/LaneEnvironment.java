package io.trivet.worker.role;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.link.LinkSettings;
import io.trivet.scheduler.NodeLoop;
import io.trivet.transport.message.EventBusAddresses;

/**
 * The dependencies and settings that a worker passes to one of its lanes.
 *
 * @param lanes the number of lanes; partition {@code p} belongs to lane {@code p mod lanes}, the cluster map to lane 0
 * @param session identifies this run of the worker, so that two runs never own the same ballot
 */
public record LaneEnvironment(
        int index,
        int lanes,
        long session,
        NodeLoop loop,
        WorkerMachine machine,
        WorkerState.CommitCounter commitCounter,

        Tuning tuning,
        LaneEvents events) {

    /**
     * The timeouts and consensus settings of a lane.
     *
     * @param stallMillis the lane gives up its leaderships if a commit takes longer than this
     * @param reconnectMillis the pause between attempts to connect to PostgreSQL
     * @param backupKeyBytes the memory for the keys that change during a backup
     */
    public record Tuning(
            long stallMillis,
            long reconnectMillis,
            long backupKeyBytes,
            int listPageBytes,
            LinkSettings links,
            ConsensusSettings consensus) {}

    boolean owns(int partition) {
        return EventBusAddresses.laneOf(partition, lanes) == index;
    }
}
