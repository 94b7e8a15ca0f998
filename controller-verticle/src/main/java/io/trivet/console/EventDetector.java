package io.trivet.console;

import io.trivet.api.ClusterStatus.NodeState;
import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.NodeHealth;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the events between two consecutive snapshots of the cluster. */
final class EventDetector {
    /** A worker that has just started may need this long to use its database. */
    private static final long DATABASE_START_MILLIS = 10_000;

    private static final Long REPORTED = Long.MAX_VALUE;

    private final ClusterSnapshot before;
    private final ClusterSnapshot now;
    private final List<Event> events = new ArrayList<>();

    private EventDetector(ClusterSnapshot before, ClusterSnapshot now) {
        this.before = before;
        this.now = now;
    }

    enum Kind {
        FAILURE,
        RECOVERY,
        INFO
    }

    /** @param node the node that the event concerns, or empty for the whole cluster */
    record Event(Kind kind, String node, String text) {}

    /** @param failedDatabases by worker, when to report its failed database; this method updates the map */
    static List<Event> between(ClusterSnapshot before, ClusterSnapshot now, Map<String, Long> failedDatabases) {
        EventDetector detector = new EventDetector(before, now);
        now.nodes().values().forEach(detector::checkNode);
        before.nodes().keySet().stream()
                .filter(name -> !now.nodes().containsKey(name))
                .forEach(name -> detector.add(Kind.INFO, name, name + " has left the cluster."));
        detector.checkDraining();
        detector.checkActiveController();
        detector.checkPartitions(before.progress(), now.progress());
        now.nodes().values().forEach(node -> detector.checkDatabase(node, failedDatabases));
        return detector.events;
    }

    private void add(Kind kind, String node, String text) {
        events.add(new Event(kind, node, text));
    }

    private void checkNode(NodeStatus node) {
        String name = node.node().name();
        NodeStatus earlier = before.nodes().get(name);
        if (earlier == null) {
            add(Kind.INFO, name, name + " has joined the cluster.");
        } else if (hasFallenSilent(earlier, node) && node.isLeaving()) {
            add(Kind.INFO, name, name + " has shut down.");
        } else if (hasFallenSilent(earlier, node) && node.role() == Role.CONTROLLER) {
            add(Kind.FAILURE, name, name + " stopped answering; reads and writes do not need it.");
        } else if (node.isLeaving() && !earlier.isLeaving()) {
            add(Kind.INFO, name, name + " is shutting down.");
        }
    }

    private static boolean hasFallenSilent(NodeStatus earlier, NodeStatus later) {
        return earlier.health() == NodeHealth.UP && later.health() != NodeHealth.UP;
    }

    private void checkDatabase(NodeStatus node, Map<String, Long> failedDatabases) {
        String name = node.node().name();
        NodeStatus earlier = before.nodes().getOrDefault(name, node);
        if (node.state() == NodeState.NO_DATABASE) {
            long graceMillis = earlier.state() == NodeState.SERVING ? 0 : DATABASE_START_MILLIS;
            failedDatabases.putIfAbsent(name, now.at() + graceMillis);
            if (failedDatabases.get(name) <= now.at()) {
                failedDatabases.put(name, REPORTED);
                add(Kind.FAILURE, name, "The database of " + name + " does not answer. Its partitions fail over.");
            }
        } else if (node.state() == NodeState.SERVING && REPORTED.equals(failedDatabases.remove(name))) {
            add(Kind.RECOVERY, name, "The database of " + name + " answers again.");
        } else if (!REPORTED.equals(failedDatabases.get(name))) {
            // The next process of this worker gets the full time to start.
            failedDatabases.remove(name);
        }
    }

    private void checkDraining() {
        now.draining().forEach((name, left) -> {
            if (!before.draining().containsKey(name)) {
                add(Kind.INFO, name, name + " is draining: its replicas move to other workers.");
            }
            if (left == 0 && before.draining().getOrDefault(name, 1) > 0) {
                add(Kind.RECOVERY, name, name + " is drained: it holds no replicas.");
            }
        });
        before.draining().keySet().stream()
                .filter(name -> !now.draining().containsKey(name) && now.nodes().containsKey(name))
                .forEach(name -> add(Kind.INFO, name, name + " is no longer draining and can get replicas again."));
    }

    private void checkActiveController() {
        now.activeController()
                .filter(active -> before.activeController().isPresent()
                        && !before.activeController().get().equals(active))
                .ifPresent(active -> add(
                        Kind.INFO,
                        active,
                        active + " has replaced " + before.activeController().get() + " as the active controller."));
    }

    private void checkPartitions(RebalanceProgress earlier, RebalanceProgress later) {
        if (earlier.unavailable() == 0 && later.unavailable() > 0) {
            add(Kind.FAILURE, "", partitions(later.unavailable()) + " cannot be served: too many replicas are down.");
        } else if (earlier.unavailable() > 0 && later.unavailable() == 0) {
            add(Kind.RECOVERY, "", "Every partition is available again.");
        }
        if (earlier.underReplicated() == 0 && later.underReplicated() > 0) {
            String verb = later.underReplicated() == 1 ? " is" : " are";
            add(Kind.FAILURE, "", partitions(later.underReplicated()) + verb + " under-replicated.");
        } else if (earlier.underReplicated() > 0 && later.underReplicated() == 0) {
            add(Kind.RECOVERY, "", "Every partition has all its replicas again.");
        }
        if (earlier.remaining() == 0 && later.remaining() > 0 && later.underReplicated() == 0) {
            add(
                    Kind.INFO,
                    "",
                    partitions(later.remaining()) + (later.remaining() == 1 ? " is" : " are")
                            + " being moved to other workers.");
        } else if (earlier.remaining() > 0 && later.remaining() == 0 && earlier.underReplicated() == 0) {
            add(Kind.RECOVERY, "", "All partition moves are complete.");
        }
    }

    private static String partitions(int count) {
        return count == 1 ? "One partition" : count + " partitions";
    }
}
