package io.trivet.console;

import io.trivet.console.EventDetector.Change;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.membership.NodeHealth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Workers whose database fell silent while they themselves went on. One that only starts or ends is none of them. */
final class Databases {
    private final Set<String> ill = new HashSet<>();

    List<Change> see(ClusterSnapshot before, ClusterSnapshot now) {
        List<Change> found = new ArrayList<>();
        for (NodeStatus node : now.nodes().values()) {
            String name = node.node().name();
            NodeStatus earlier = before.nodes().getOrDefault(name, node);
            if (isWell(earlier) && isServing(node) && !isWell(node) && ill.add(name)) {
                found.add(new Change(
                        ClusterEvent.Kind.HARM,
                        name,
                        "The database of " + name + " does not answer; others lead its partitions meanwhile."));
            } else if (isWell(node) && ill.remove(name)) {
                found.add(new Change(ClusterEvent.Kind.WELL, name, "The database of " + name + " answers again."));
            }
        }
        return found;
    }

    /** A worker tells its number once it serves. */
    private static boolean isServing(NodeStatus node) {
        return node.role() == NodeStatus.Role.WORKER
                && node.health() == NodeHealth.UP
                && node.node().number().isPresent()
                && !node.stats().database().equals(Stats.LEAVING);
    }

    private static boolean isWell(NodeStatus node) {
        return isServing(node) && node.stats().database().equals(Stats.OK);
    }
}
