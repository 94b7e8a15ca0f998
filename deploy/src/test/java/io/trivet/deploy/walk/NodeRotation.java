package io.trivet.deploy.walk;

import java.util.ArrayList;
import java.util.List;

/** The ports that clients go to, one after the other. Nodes come and go, and the test's own thread tells of it. */
final class NodeRotation {
    private volatile List<NodeUnderTest> nodes;

    NodeRotation(List<NodeUnderTest> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    NodeUnderTest at(int index) {
        List<NodeUnderTest> now = nodes;
        return now.get(Math.floorMod(index, now.size()));
    }

    /** So many further than a node, which itself may be gone. */
    NodeUnderTest after(NodeUnderTest home, int steps) {
        return steps == 0 ? home : at(nodes.indexOf(home) + steps);
    }

    List<NodeUnderTest> all() {
        return nodes;
    }

    int size() {
        return nodes.size();
    }

    void add(NodeUnderTest node) {
        List<NodeUnderTest> more = new ArrayList<>(nodes);
        more.remove(node);
        more.add(node);
        nodes = List.copyOf(more);
    }

    void remove(NodeUnderTest node) {
        nodes = nodes.stream().filter(each -> !each.equals(node)).toList();
    }
}
