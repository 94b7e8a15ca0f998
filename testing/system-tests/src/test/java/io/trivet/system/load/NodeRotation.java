package io.trivet.system.load;

import io.trivet.system.cluster.NodeUnderTest;
import java.util.ArrayList;
import java.util.List;

/** The nodes that clients use in turn. The test updates the list while clients read it on their event loop. */
public final class NodeRotation {
    private volatile List<NodeUnderTest> nodes;

    public NodeRotation(List<NodeUnderTest> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    public NodeUnderTest at(int index) {
        List<NodeUnderTest> now = nodes;
        return now.get(Math.floorMod(index, now.size()));
    }

    /** The home node may already have been removed from the list. */
    NodeUnderTest after(NodeUnderTest home, int steps) {
        return steps == 0 ? home : at(nodes.indexOf(home) + steps);
    }

    public List<NodeUnderTest> all() {
        return nodes;
    }

    public int size() {
        return nodes.size();
    }

    public void add(NodeUnderTest node) {
        List<NodeUnderTest> more = new ArrayList<>(nodes);
        more.remove(node);
        more.add(node);
        nodes = List.copyOf(more);
    }

    public void remove(NodeUnderTest node) {
        nodes = nodes.stream().filter(each -> !each.equals(node)).toList();
    }
}
