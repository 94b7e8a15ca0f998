package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.planning.UpgradePlanner.LiveNode;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.FixedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class UpgradePlannerTest {
    private static final Release OLD = new Release("1.0.0", 1, 1);
    private static final Release NEW = new Release("1.1.0", 1, 2);
    private static final ClusterMap MAP = FixedValues.withClusterVersion(1, PlannerFixtures.map(3, "0:ABC", "0:ABC"));

    private static UpgradePlanner planner(ClusterMap map, Release controller, Release... workers) {
        List<LiveNode> live = new ArrayList<>(List.of(new LiveNode("c1", OptionalInt.empty(), controller)));
        for (int number = 0; number < workers.length; number++) {
            live.add(new LiveNode("w" + number, OptionalInt.of(number), workers[number]));
        }
        return new UpgradePlanner(map, live);
    }

    private static void assertRefused(String reason, UpgradePlanner planner) {
        String message = assertThrows(AdminCommand.RefusedException.class, planner::finalizeUpgrade)
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void raisesTheVersionOnceAndOnlyIfANodeSupportsAHigherOne() {
        assertSame(MAP, planner(MAP, OLD, OLD, OLD).finalizeUpgrade());
        ClusterMap finalized = planner(MAP, NEW, NEW, NEW, NEW).finalizeUpgrade();
        assertEquals(2, finalized.clusterVersion());
        assertSame(finalized, planner(finalized, NEW, NEW, NEW, NEW).finalizeUpgrade());
    }

    @Test
    void namesTheNodesWithAnOlderRelease() {
        assertRefused("older release: c1 (1.0.0), w1 (1.0.0).", planner(MAP, OLD, NEW, OLD, NEW));
    }

    @Test
    void waitsForAnAbsentWorkerUnlessItIsRemoved() {
        WorkerInfo absent = MAP.worker(2).orElseThrow();
        assertRefused("not up: " + absent.name() + ".", planner(MAP, NEW, NEW, NEW));
        ClusterMap removed = MAP.withWorker(absent.withState(WorkerInfo.State.REMOVED));
        assertEquals(2, planner(removed, NEW, NEW, NEW).finalizeUpgrade().clusterVersion());
    }

    @Test
    void aRecoveryKeepsTheVersion() {
        ClusterMap finalized = planner(MAP, NEW, NEW, NEW, NEW).finalizeUpgrade();
        WorkerSet lost = WorkerSet.of(1, 2);
        ClusterMap recovered = AdminCommandPlanner.apply(
                new AdminCommand.Recover(lost), finalized, new ClusterHealth(WorkerSet.of(0), lost, lost, Map.of()));
        assertTrue(recovered.wasRecovered());
        assertEquals(2, recovered.clusterVersion());
    }

    @Test
    void anOlderReleaseCannotReadTheFinalizedMap() {
        ClusterMap finalized = planner(MAP, NEW, NEW, NEW, NEW).finalizeUpgrade();
        byte[] bytes = ClusterMapCodec.encode(finalized);
        assertEquals(finalized, ClusterMapCodec.decode(bytes, NEW));
        assertThrows(IllegalArgumentException.class, () -> ClusterMapCodec.decode(bytes, OLD));
    }
}
