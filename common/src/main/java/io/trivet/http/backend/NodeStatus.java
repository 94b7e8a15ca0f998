package io.trivet.http.backend;

import io.trivet.membership.NodeHealth;
import java.util.OptionalInt;

/**
 * A node as this one sees it.
 *
 * @param heartbeatAgeMillis 0 for this node itself, {@link #NEVER_HEARD} when it was never heard of
 */
public record NodeStatus(Node node, Role role, NodeHealth health, long heartbeatAgeMillis, Stats stats) {
    public static final long NEVER_HEARD = -1;

    /** What a node is for. */
    public enum Role {
        CONTROLLER,
        WORKER
    }

    /**
     * Who it is.
     *
     * @param number a worker's, once the map has given it one
     * @param url where its HTTP interface is; empty when unknown
     * @param version of the software; empty when unknown
     */
    public record Node(String name, OptionalInt number, String url, String zone, String version) {}

    /**
     * How it does, by its last heartbeat.
     *
     * @param database a sentence, {@link Stats#OK} when there is nothing to say
     * @param commitMicros how long a commit takes
     * @param leaderCount how many partitions it leads, and how many of them it has verified
     * @param keysToRepair how many keys other members of its partitions are known to miss
     */
    public record Stats(
            String database,
            long commitMicros,
            long keys,
            long bytes,
            long mapVersion,
            int leaderCount,
            int verifiedCount,
            int keysToRepair) {
        /** What is said of a store about which there is nothing to say. */
        public static final String OK = "ok";

        /** What is said instead when the worker hands over what it leads, to end. */
        public static final String LEAVING = "shutting down";

        public static final Stats UNKNOWN = new Stats("unknown", 0, 0, 0, 0, 0, 0, 0);
    }
}
