package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterMembershipTest {
    private static final int CONTROLLER = -1;

    private final InMemoryNetwork street = new InMemoryNetwork();
    private final InMemoryNode here = street.addNode("here", 5_000);
    private final ClusterMap map = MembershipSamples.map(6);
    private final QuorumReachability reach = new QuorumReachability(here.nodeList());

    private void hears(int worker) {
        here.nodeList()
                .onHeartbeat(MembershipSamples.worker(
                        street.addNode("w" + worker, 100L * worker), worker, 1, map.version(), Map.of()));
    }

    @Test
    void aControllerNeedsTwoOfThreeWorkersToServeAKey() {
        hears(1);
        assertTrue(reach.trouble(map, CONTROLLER).orElse("").contains("only 1 "));
        hears(2);
        assertEquals(Optional.empty(), reach.trouble(map, CONTROLLER));
    }

    @Test
    void aWorkerCountsItself() {
        assertTrue(reach.trouble(map, 0).orElse("").contains("only 1 "));
        hears(1);
        assertEquals(Optional.empty(), reach.trouble(map, 0));
    }

    @Test
    void whoIsCutOffNoticesByTheSilence() {
        hears(1);
        hears(2);
        street.advance(2_001);
        assertTrue(reach.trouble(map, 0).isPresent());
    }
}
