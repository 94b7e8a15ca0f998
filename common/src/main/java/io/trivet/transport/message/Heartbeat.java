package io.trivet.transport.message;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * What each process publishes twice a second.
 *
 * @param cluster the cluster that it belongs to, once it has seen a map
 * @param lineage of its database, if it has one
 * @param mapVersion of the newest map that it has seen, 0 for none
 * @param eligibleForMillis of a controller: for how many milliseconds it has been up to its task, 0 if it is not; the longest
 *     is the active one
 * @param sentAtMillis milliseconds of the sender's monotonic clock
 */
public record Heartbeat(
        Node node,
        Optional<UUID> cluster,
        Optional<DatabaseLineage> lineage,
        long mapVersion,
        PartitionReport partitions,
        StoreReport store,
        long eligibleForMillis,
        long sentAtMillis) {

    /** Which kind of process. */
    public enum Role {
        WORKER,
        CONTROLLER
    }

    /**
     * Who it is, and where. The desks of a worker's lanes are named by {@link EventBusAddresses#laneEndpoint}, the one of its gateway, or
     * of a controller, is {@link EventBusAddresses#MAIN_ENDPOINT}.
     *
     * @param name a label: a second process may bear it
     * @param session this stay in the cluster; a process that leaves and comes back has another
     * @param number given by the map, none before that
     * @param lanes how many, 0 for a controller
     * @param version of the program
     */
    public record Node(
            Role role,
            String name,
            String session,
            OptionalInt number,
            int lanes,
            String httpUrl,
            String zone,
            String version) {}

    /**
     * @param leaderBallots partition to ballot
     * @param syncedEpochs partition to the epoch in which every joiner holds every row
     * @param verifiedCount how many of the partitions led are verified
     * @param missedWrites how many keys are noted as missing at some member
     */
    public record PartitionReport(
            Map<Integer, Ballot> leaderBallots,
            Map<Integer, Integer> syncedEpochs,
            int verifiedCount,
            int missedWrites) {
        public static final PartitionReport NONE = new PartitionReport(Map.of(), Map.of(), 0, 0);
    }

    /** How a worker's PostgreSQL does; or that the worker is about to end, and leads nothing any more. */
    public enum Status {
        HEALTHY,
        SLOW,
        UNAVAILABLE,
        LEAVING
    }

    /**
     * @param reason one sentence when it is not well, else empty
     * @param commitMicros that a commit takes
     * @param keys stored, about
     * @param bytes stored, about
     */
    public record StoreReport(Status status, String reason, long commitMicros, long keys, long bytes) {
        public static final StoreReport NONE = new StoreReport(Status.HEALTHY, "", 0, 0, 0);
    }
}
