package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.NodeStatus;
import io.trivet.membership.MembershipSamples;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class ProbeClientManagerTest {
    @Test
    void choosesOneKeyPerPreferredLeader() {
        ClusterMap map = MembershipSamples.map(128);
        List<Integer> leaders = ProbeClientManager.chooseKeys("c1", "w1", map).stream()
                .map(key ->
                        map.assignment(ProbeClientManager.partitionOf(key, map)).preferredLeader())
                .sorted()
                .toList();
        assertEquals(List.of(0, 1, 2), leaders);
    }

    @Test
    void aControllerWithHttpsSendsNoTokenToAPlainUrl() {
        List<NodeStatus> nodes =
                List.of(node("c1", "http://c1"), node("w1", "https://w1"), node("w2", "http://w2"), node("w3", ""));
        assertEquals(List.of("https://localhost", "https://w1"), urls(nodes, "https://localhost"));
        assertEquals(List.of("http://localhost", "https://w1", "http://w2"), urls(nodes, "http://localhost"));
    }

    private static List<String> urls(List<NodeStatus> nodes, String localUrl) {
        return ProbeClientManager.targets(nodes, "c1", localUrl).stream()
                .map(ProbeNodeOrder.Target::url)
                .toList();
    }

    private static NodeStatus node(String name, String url) {
        NodeStatus.Node node = new NodeStatus.Node(name, OptionalInt.empty(), url, "", Release.UNKNOWN);
        return new NodeStatus(node, NodeStatus.Role.WORKER, NodeHealth.UP, 0, NodeStatus.Stats.UNKNOWN);
    }
}
