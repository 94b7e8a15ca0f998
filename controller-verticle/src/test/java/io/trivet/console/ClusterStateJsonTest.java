package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ClusterVerdict;
import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Node;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.membership.MembershipSamples;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Tests the JSON of w1, which is worker 1 in the map. */
final class ClusterStateJsonTest {
    private record SingleNodeCluster(NodeStatus self) implements ClusterInfo {
        @Override
        public Optional<ClusterMap> map() {
            return Optional.of(MembershipSamples.map(4));
        }

        @Override
        public List<NodeStatus> nodes() {
            return List.of(self);
        }

        @Override
        public PartitionHealth partitionHealth(ClusterMap map) {
            return new PartitionHealth(map, WorkerSet.empty(), WorkerSet.empty());
        }

        @Override
        public RebalanceProgress progress(PartitionHealth partitions) {
            return RebalanceProgress.DONE;
        }

        @Override
        public Optional<String> activeController() {
            return Optional.empty();
        }

        @Override
        public OptionalInt leader(int partition) {
            return OptionalInt.empty();
        }
    }

    private static JsonObject nodeJson(OptionalInt number, String store) {
        Stats stats = new Stats(store, 900, 0, 0, 1, 0, 0, 0);
        NodeStatus one =
                new NodeStatus(new Node("w1", number, "", "", Release.UNKNOWN), Role.WORKER, NodeHealth.UP, 0, stats);
        return new ClusterStateJson(new SingleNodeCluster(one)).nodes().getJsonObject(0);
    }

    @Test
    void reportsImpairmentsAndDamageThatNeedsAnOperator() {
        Node node = new Node("w1", OptionalInt.of(1), "", "", Release.UNKNOWN);
        DamageReport damage = new DamageReport(2, 1, 0, false);
        NodeStatus status = new NodeStatus(
                node, Role.WORKER, NodeHealth.UP, 0, Stats.UNKNOWN, false, false, "slow", DiskLevel.OK, damage);
        ClusterStateJson state = new ClusterStateJson(new SingleNodeCluster(status));
        JsonObject json = state.cluster(state.nodes());
        ClusterVerdict verdict = ClusterVerdict.of(new JsonObject(json.encode()).getMap());
        assertEquals("damaged", verdict.health());
        assertEquals("avoids leading, because slow", verdict.findings().get(0).summary());
        assertTrue(verdict.findings().get(0).detail().startsWith("Read its log"), json::encode);
        assertEquals(List.of("w1"), verdict.damagedWorkers());
        assertTrue(verdict.findings().get(1).detail().endsWith("Run 'trivet refill' on w1."), json::encode);
    }

    @Test
    void aRestartingWorkerKeepsItsNumber() {
        JsonObject starting = nodeJson(OptionalInt.empty(), "waiting for the lineage check");
        assertEquals("starting", starting.getString("state"));
        assertEquals(1, starting.getInteger("number"));
        assertEquals("waiting for the lineage check", starting.getString("database"));
        assertFalse(starting.containsKey("heartbeat_age_ms"));
    }

    @Test
    void distinguishesAShutdownFromADatabaseFailure() {
        assertEquals("left", nodeJson(OptionalInt.of(1), Stats.LEAVING).getString("state"));
        assertEquals(
                "no_database", nodeJson(OptionalInt.of(1), "PostgreSQL is down").getString("state"));
    }
}
