package io.trivet.console;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.membership.NodeHealth;
import java.util.ArrayList;
import java.util.List;

/** What differs between two glances, where one sentence says it all. Pure. */
final class EventDetector {
    private final ClusterSnapshot before;
    private final ClusterSnapshot now;
    private final List<Change> found = new ArrayList<>();

    private EventDetector(ClusterSnapshot before, ClusterSnapshot now) {
        this.before = before;
        this.now = now;
    }

    record Change(ClusterEvent.Kind kind, String node, String text) {}

    static List<Change> between(ClusterSnapshot before, ClusterSnapshot now) {
        EventDetector changes = new EventDetector(before, now);
        now.nodes().values().forEach(changes::node);
        before.nodes().keySet().stream()
                .filter(name -> !now.nodes().containsKey(name))
                .forEach(changes::gone);
        changes.draining();
        changes.keeper();
        changes.progress(before.progress(), now.progress());
        return changes.found;
    }

    private void say(ClusterEvent.Kind kind, String node, String text) {
        found.add(new Change(kind, node, text));
    }

    private void node(NodeStatus node) {
        String name = node.node().name();
        NodeStatus earlier = before.nodes().get(name);
        if (earlier == null) {
            say(ClusterEvent.Kind.NEWS, name, name + " has joined the cluster.");
        } else if (node.role() == Role.CONTROLLER
                && earlier.health() == NodeHealth.UP
                && node.health() != NodeHealth.UP) {
            say(ClusterEvent.Kind.HARM, name, name + " stopped answering; reads and writes do not need it.");
        }
    }

    private void gone(String name) {
        say(ClusterEvent.Kind.NEWS, name, name + " has left the cluster.");
    }

    private void draining() {
        now.draining().forEach((name, left) -> {
            if (!before.draining().containsKey(name)) {
                say(ClusterEvent.Kind.NEWS, name, name + " is being drained: what it holds moves to others.");
            }
            if (left == 0 && before.draining().getOrDefault(name, 1) > 0) {
                say(ClusterEvent.Kind.WELL, name, name + " is drained: it holds nothing any more.");
            }
        });
        before.draining().keySet().stream()
                .filter(name -> !now.draining().containsKey(name) && now.nodes().containsKey(name))
                .forEach(name -> say(
                        ClusterEvent.Kind.NEWS, name, name + " is drained no longer: it may hold something again."));
    }

    private void keeper() {
        now.activeController()
                .filter(keeper -> before.activeController().isPresent()
                        && !before.activeController().get().equals(keeper))
                .ifPresent(keeper -> say(
                        ClusterEvent.Kind.NEWS,
                        keeper,
                        keeper + " decides now who holds what; "
                                + before.activeController().get() + " did before."));
    }

    private void progress(RebalanceProgress earlier, RebalanceProgress later) {
        if (earlier.unavailable() == 0 && later.unavailable() > 0) {
            say(
                    ClusterEvent.Kind.HARM,
                    "",
                    partitions(later.unavailable()) + " cannot be served: too many of their workers" + " are away.");
        } else if (earlier.unavailable() > 0 && later.unavailable() == 0) {
            say(ClusterEvent.Kind.WELL, "", "Every partition is served again.");
        }
        if (earlier.underReplicated() == 0 && later.underReplicated() > 0) {
            say(
                    ClusterEvent.Kind.HARM,
                    "",
                    later.underReplicated() == 1
                            ? "One partition misses a copy, and is given another."
                            : later.underReplicated() + " partitions miss a copy, and are given another.");
        } else if (earlier.underReplicated() > 0 && later.underReplicated() == 0) {
            say(ClusterEvent.Kind.WELL, "", "Every partition has all its copies again.");
        }
        if (earlier.remaining() == 0 && later.remaining() > 0 && later.underReplicated() == 0) {
            say(
                    ClusterEvent.Kind.NEWS,
                    "",
                    partitions(later.remaining()) + (later.remaining() == 1 ? " is" : " are")
                            + " being moved to other workers.");
        } else if (earlier.remaining() > 0 && later.remaining() == 0 && earlier.underReplicated() == 0) {
            say(ClusterEvent.Kind.WELL, "", "Every partition is where it belongs.");
        }
    }

    private static String partitions(int count) {
        return count == 1 ? "One partition" : count + " partitions";
    }
}
