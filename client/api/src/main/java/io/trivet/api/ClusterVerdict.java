package io.trivet.api;

import io.trivet.api.ClusterStatus.Fields;
import io.trivet.api.ClusterStatus.Node;
import io.trivet.api.ClusterStatus.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The meaning of a {@link ClusterStatus}. The server judges with this class, and sends the result.
 * A later release may add values for the texts.
 *
 * @param health healthy, degraded, damaged or unavailable
 * @param underReplicated the partitions that lack a replica, with an estimate for workers that are starting or suspect
 */
public record ClusterVerdict(String health, int underReplicated, List<Finding> findings) {
    /**
     * Something that is wrong with a node, although that node may serve.
     *
     * @param kind impairment, disk, disk-exhausted or damage
     * @param needsOperator whether it makes requests fail or endangers data until somebody acts
     * @param summary follows the node's name, as in "is low on disk space"
     * @param detail the next step
     */
    public record Finding(String node, String kind, boolean needsOperator, String summary, String detail) {
        /** Returns whether the worker knows of damaged rows. */
        public boolean isDamage() {
            return kind.equals("damage");
        }

        private boolean isLastingDamage() {
            return isDamage() && needsOperator;
        }
    }

    /** Takes the same JSON as {@link ClusterStatus#of}. */
    public static ClusterVerdict of(Map<String, ?> json) {
        if (json.get("verdict") == null) {
            return judge(ClusterStatus.of(json), new Fields(json).objects("nodes"));
        }
        Fields verdict = new Fields(json.get("verdict"));
        List<Finding> findings = verdict.objects("findings").stream()
                .map(each -> new Finding(
                        each.text("node"),
                        each.text("kind"),
                        each.flag("needs_operator"),
                        each.text("summary"),
                        each.text("detail")))
                .toList();
        return new ClusterVerdict(verdict.text("health"), verdict.count("under_replicated"), findings);
    }

    private static ClusterVerdict judge(ClusterStatus cluster, List<Fields> nodes) {
        List<Finding> findings = nodes.stream()
                .filter(node -> !node.text("status").equals("DOWN"))
                .flatMap(node -> findingsOf(node).stream())
                .toList();
        int underReplicated = countUnderReplicated(cluster);
        String health = "healthy";
        if (cluster.partitions().unavailable() > 0) {
            health = "unavailable";
        } else if (findings.stream().anyMatch(Finding::isLastingDamage)) {
            health = "damaged";
        } else if (underReplicated > 0
                || cluster.nodes().stream().anyMatch(ClusterVerdict::isMissed)
                || nodes.stream().anyMatch(node -> node.flag("catching_up"))) {
            health = "degraded";
        }
        return new ClusterVerdict(health, underReplicated, findings);
    }

    /**
     * A starting worker is listed without its replicas. They count as missing, or its disk would look unused. So do the
     * replicas of a suspect worker, as in the doctor's check.
     */
    private static int countUnderReplicated(ClusterStatus cluster) {
        int listed = cluster.nodes().stream()
                .filter(node -> !node.storage().membership().equals("removed"))
                .filter(node -> node.state() != NodeState.SUSPECT)
                .mapToInt(node -> node.storage().replicas())
                .sum();
        ClusterStatus.Partitions partitions = cluster.partitions();
        int unlisted = partitions.count() * cluster.replicas() - listed;
        return Math.max(partitions.underReplicated(), Math.min(unlisted, partitions.count()));
    }

    /** The count of under-replicated partitions includes such a worker only after {@code DOWN_AFTER}. */
    private static boolean isMissed(Node node) {
        return !node.isServing()
                && (node.storage().replicas() > 0 || node.storage().mapVoter());
    }

    private static List<Finding> findingsOf(Fields node) {
        List<Finding> findings = new ArrayList<>();
        String name = node.text("name");
        node.find("impairment", String.class).ifPresent(reason -> {
            String step = node.flag("catching_up")
                    ? "Wait until it has caught up, and stop no other worker meanwhile."
                    : "Read its log, and see \"A worker avoids leading\" in docs/how-to/troubleshoot.md.";
            findings.add(new Finding(name, "impairment", false, "avoids leading, because " + reason, step));
        });
        node.find("disk", String.class).ifPresent(level -> {
            boolean isFull = !level.equals("low");
            String summary = isFull ? "reports that its disk is " + level : "is low on disk space";
            String kind = level.equals("exhausted") ? "disk-exhausted" : "disk";
            findings.add(new Finding(name, kind, isFull, summary, "Delete keys or enlarge the disk."));
        });
        node.find("damage", Map.class).map(Fields::new).ifPresent(damage -> {
            boolean remains = damage.count("unrepairable_rows") + damage.count("keys_in_doubt") > 0;
            String summary = remains ? "reports a damaged replica" : "has repaired damaged rows";
            findings.add(new Finding(name, "damage", remains, summary, damage.text("description")));
        });
        return findings;
    }

    /** Returns whether all replicas serve and have caught up, and no damage remains. */
    public boolean isHealthy() {
        return health.equals("healthy");
    }

    /** Returns the names of the workers with damage that they cannot repair by themselves. */
    public List<String> damagedWorkers() {
        return findings.stream()
                .filter(Finding::isLastingDamage)
                .map(Finding::node)
                .toList();
    }
}
