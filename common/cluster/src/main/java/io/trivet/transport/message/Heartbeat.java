package io.trivet.transport.message;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * The state that each node publishes about itself twice a second.
 *
 * @param cluster empty until the node has seen a cluster map
 * @param lineage the lineage of the node's database, if it has one
 * @param mapVersion the newest cluster map version that the node has seen, or 0
 * @param eligibleForMillis how long a controller has been able to manage the cluster map, or 0 if it is not. The
 *     controller with the longest time is the active one. A worker with a time above 0 has both roles.
 * @param sentAtMillis the time on the sender's monotonic clock
 */
public record Heartbeat(
        Node node,
        Optional<Cluster> cluster,
        Optional<DatabaseLineage> lineage,
        long mapVersion,
        PartitionReport partitions,
        StoreReport store,
        long eligibleForMillis,
        long sentAtMillis) {

    public enum Role {
        WORKER,
        CONTROLLER
    }

    /**
     * Identifies a node and says how to reach it.
     *
     * @param name a label that is not guaranteed to be unique
     * @param session the session id, which changes each time the node joins the cluster
     * @param number the worker number; empty until the worker is in the cluster map and has passed the lineage check
     * @param lanes the number of lanes, 0 for a controller
     */
    public record Node(
            Role role,
            String name,
            String session,
            OptionalInt number,
            int lanes,
            String httpUrl,
            String zone,
            Release release) {}

    /** The id and the cluster version in the node's newest cluster map. */
    public record Cluster(UUID id, int version) {
        public static Cluster of(ClusterMap map) {
            return new Cluster(map.clusterId(), map.clusterVersion());
        }
    }

    /** The start of every heartbeat. Its bytes never change, so that any two releases can tell whether they fit. */
    public record Header(String name, Release release, Optional<Cluster> cluster) {}

    public Header header() {
        return new Header(node.name(), node.release(), cluster);
    }

    /**
     * The partitions that a worker leads.
     *
     * @param leaderBallots the ballot of each partition
     * @param syncedEpochs by partition, the epoch in which all joining replicas have received all rows
     * @param verifiedCount the number of partitions whose stored rows the leader has verified
     * @param missedWrites the number of keys that some replica is known to have missed
     * @param foundSlow the other workers that should not lead, in the view of this one
     * @param foundBehind the other workers that may lack many rows of these partitions
     */
    public record PartitionReport(
            Map<Integer, Ballot> leaderBallots,
            Map<Integer, Integer> syncedEpochs,
            int verifiedCount,
            int missedWrites,
            Impairments impairments,
            WorkerSet foundSlow,
            WorkerSet foundBehind) {
        public static final PartitionReport NONE =
                new PartitionReport(Map.of(), Map.of(), 0, 0, Impairments.NONE, WorkerSet.empty(), WorkerSet.empty());
    }

    /** The health of a worker's database. {@code LEAVING} means that the worker is stopping and no longer leads. */
    public enum Status {
        HEALTHY,
        SLOW,
        UNAVAILABLE,
        LEAVING;

        /** Whether the database answers in time. A worker that is leaving still stores its replicas. */
        public boolean isUsable() {
            return this == HEALTHY || this == LEAVING;
        }
    }

    /**
     * The state of a worker's database.
     *
     * @param reason one sentence that explains the status; empty if the database is healthy
     * @param commitMicros the commit latency
     * @param keys the approximate number of stored keys
     * @param bytes the approximate size of the stored data
     */
    public record StoreReport(Status status, String reason, long commitMicros, long keys, long bytes) {
        public static final StoreReport NONE = new StoreReport(Status.HEALTHY, "", 0, 0, 0);
    }
}
