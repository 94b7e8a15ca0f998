package io.trivet.http.backend;

import io.trivet.api.ClusterStatus.NodeState;
import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.planning.UpgradePlanner;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.upgrade.Release;
import java.util.List;
import java.util.OptionalInt;

/**
 * The state of one node, as this node sees it.
 *
 * @param heartbeatAgeMillis 0 for this node, {@link #NEVER_HEARD} if no heartbeat has arrived
 * @param runsController also true for a worker with both roles, until it leaves
 * @param catchingUp whether the worker is still getting the writes that it has missed
 * @param impairment the reason why the worker avoids leading, or an empty text
 */
public record NodeStatus(
        Node node,
        Role role,
        NodeHealth health,
        long heartbeatAgeMillis,
        Stats stats,
        boolean runsController,
        boolean catchingUp,
        String impairment,
        DiskLevel disk,
        DamageReport damage) {
    public static final long NEVER_HEARD = -1;

    public NodeStatus(Node node, Role role, NodeHealth health, long heartbeatAgeMillis, Stats stats) {
        this(
                node,
                role,
                health,
                heartbeatAgeMillis,
                stats,
                role == Role.CONTROLLER,
                false,
                "",
                DiskLevel.OK,
                DamageReport.NONE);
    }

    /** Tells from these nodes how far an upgrade has come. */
    public static UpgradePlanner upgradeOf(ClusterMap map, List<NodeStatus> nodes) {
        return new UpgradePlanner(
                map,
                nodes.stream()
                        .filter(status -> status.health == NodeHealth.UP)
                        .map(NodeStatus::node)
                        .filter(node -> !node.release.equals(Release.UNKNOWN))
                        .map(node -> new UpgradePlanner.LiveNode(node.name, node.number, node.release))
                        .toList());
    }

    /** Whether the node has announced its shutdown. It may have stopped since. */
    public boolean isLeaving() {
        return stats.database.equals(Stats.LEAVING);
    }

    public boolean reportsNoProblem() {
        return stats.database.equals(Stats.OK);
    }

    public NodeState state() {
        return NodeState.of(health.name(), isLeaving(), role == Role.WORKER, node.number.isPresent(), stats.database);
    }

    public enum Role {
        CONTROLLER,
        WORKER
    }

    /**
     * The identity of a node.
     *
     * @param number the worker's number, once it is in the cluster map
     * @param url the address of its HTTP API; empty if unknown
     */
    public record Node(String name, OptionalInt number, String url, String zone, Release release) {
        /** The zone of a node without the setting {@code ZONE}. */
        public static final String DEFAULT_ZONE = WorkerInfo.DEFAULT_ZONE;
    }

    /**
     * The figures from a node's last heartbeat.
     *
     * @param database {@link #OK}, {@link #LEAVING} or a description of the problem
     * @param leaderCount the number of partitions that the worker leads
     * @param verifiedCount how many of those partitions it has checked against the other replicas
     * @param keysToRepair keys of those partitions that other replicas are known to have missed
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
        public static final String OK = "ok";

        public static final String LEAVING = "shutting down";

        public static final Stats UNKNOWN = new Stats("unknown", 0, 0, 0, 0, 0, 0, 0);
    }
}
