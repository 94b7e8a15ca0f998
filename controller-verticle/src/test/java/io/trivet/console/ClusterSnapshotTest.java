package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.NodeHealth;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Node;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.backend.NodeStatus.Stats;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class ClusterSnapshotTest {
    private static NodeStatus worker(int number, NodeHealth health) {
        Node node = new Node("w3", OptionalInt.of(number), "", "", Release.UNKNOWN);
        return new NodeStatus(node, Role.WORKER, health, 0, Stats.UNKNOWN);
    }

    private static NodeStatus seen(NodeStatus... all) {
        return ClusterSnapshot.byName(List.of(all)).get("w3");
    }

    @Test
    void prefersTheWorkerThatIsUpIfTwoShareAName() {
        NodeStatus lost = worker(2, NodeHealth.DOWN);
        NodeStatus replacement = worker(4, NodeHealth.UP);
        assertEquals(replacement, seen(lost, replacement));
        assertEquals(replacement, seen(replacement, lost));
    }
}
