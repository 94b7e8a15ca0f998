package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterReadinessTest {
    private static final int CONTROLLER = -1;

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode localNode = network.addNode("here", 5_000);
    private final ClusterMap map = MembershipSamples.map(6);

    private Optional<String> missingQuorum(int self) {
        return ClusterReadiness.missingQuorumReason(localNode.nodeList(), map, self);
    }

    private void receiveHeartbeat(int worker) {
        localNode
                .nodeList()
                .onHeartbeat(MembershipSamples.worker(
                        network.addNode("w" + worker, 100L * worker), worker, 1, map.version(), Map.of()));
    }

    @Test
    void aControllerNeedsTwoOfThreeWorkersToServeAKey() {
        receiveHeartbeat(1);
        assertTrue(missingQuorum(CONTROLLER).orElse("").contains("only 1 "));
        receiveHeartbeat(2);
        assertEquals(Optional.empty(), missingQuorum(CONTROLLER));
    }

    @Test
    void aWorkerCountsItself() {
        assertTrue(missingQuorum(0).orElse("").contains("only 1 "));
        receiveHeartbeat(1);
        assertEquals(Optional.empty(), missingQuorum(0));
    }

    @Test
    void anIsolatedNodeNoticesMissingHeartbeats() {
        receiveHeartbeat(1);
        receiveHeartbeat(2);
        network.advance(2_001);
        assertTrue(missingQuorum(0).isPresent());
    }
}
