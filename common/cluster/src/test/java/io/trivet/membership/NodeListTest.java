package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.Node;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.StoreReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class NodeListTest {
    private static final String A1 = "aaaaaaaaaaaa-1";
    private static final String B1 = "bbbbbbbbbbbb-1";
    private static final String C1 = "cccccccccccc-1";
    private static final String D1 = "dddddddddddd-1";

    private long now = 1_000_000;
    private final List<String> events = new ArrayList<>();
    private final NodeList nodeList = new NodeList(() -> now, 2_000, this::onNodeLeft);

    private void onNodeLeft(NodeInfo node) {
        events.add("-" + node.session());
    }

    private static Heartbeat worker(String name, String session, int number, Optional<DatabaseLineage> lineage) {
        Node node = new Node(Role.WORKER, name, session, OptionalInt.of(number), 2, "http://w", "zone", Release.OWN);
        return new Heartbeat(node, Optional.empty(), lineage, 0, PartitionReport.NONE, StoreReport.NONE, 0, 0);
    }

    private static Heartbeat worker(String name, String session, int number) {
        return worker(name, session, number, Optional.empty());
    }

    @Test
    void aLateHeartbeatDoesNotKeepAnEarlierProcessListed() {
        Heartbeat restarted = worker("w1", B1, 1, Optional.of(MembershipSamples.lineage(1, 2, 0)));
        nodeList.onHeartbeat(restarted);
        nodeList.onHeartbeat(worker("w1", A1, 1, Optional.of(MembershipSamples.lineage(1, 1, 0))));
        for (int i = 0; i < 3; i++) {
            now += 1_000;
            nodeList.onHeartbeat(restarted);
        }

        assertEquals(Optional.empty(), nodeList.snapshot().bySession(A1));
    }

    @Test
    void onlyTheLastSessionOfAWorkerInTheMapMayReturn() {
        ClusterMap map = MembershipSamples.map(1);
        nodeList.onHeartbeat(worker("w1", A1, 1));
        now += TimeUnit.DAYS.toMillis(1);
        assertTrue(nodeList.mayReturn(A1, Optional.of(map)));

        nodeList.onHeartbeat(worker("w1", B1, 9));
        assertFalse(nodeList.mayReturn(A1, Optional.of(map)), "replaced");
        assertFalse(nodeList.mayReturn(B1, Optional.of(map)), "not in the map");
    }

    private static Heartbeat controller(String name, String session) {
        Node node = new Node(Role.CONTROLLER, name, session, OptionalInt.empty(), 0, "http://c", "zone", Release.OWN);
        return new Heartbeat(node, Optional.empty(), Optional.empty(), 0, PartitionReport.NONE, StoreReport.NONE, 0, 0);
    }

    private static Optional<DatabaseLineage> lineage(long incarnation) {
        return Optional.of(new DatabaseLineage(new UUID(1, 1), incarnation, 7, 0));
    }

    @Test
    void aHeartbeatChangesOnlyItsOwnNodeAndNoEarlierSnapshot() {
        nodeList.onHeartbeat(worker("w1", A1, 1));
        nodeList.onHeartbeat(worker("w2", B1, 2));
        NodeList.Snapshot before = nodeList.snapshot();

        now += 10;
        nodeList.onHeartbeat(worker("w2", B1, 2));

        assertEquals(now, nodeList.snapshot().worker(2).orElseThrow().lastSeenMillis());
        assertEquals(before.worker(1), nodeList.snapshot().bySession(A1));
        assertEquals(now - 10, before.worker(2).orElseThrow().lastSeenMillis());

        nodeList.onHeartbeat(worker("w2", B1, 7));

        assertEquals(Optional.empty(), nodeList.snapshot().worker(2));
        assertEquals(B1, nodeList.snapshot().worker(7).orElseThrow().session());
    }

    @Test
    void aWorkerWithARecentHeartbeatIsLive() {
        assertTrue(nodeList.liveWorker(3).isEmpty(), "no heartbeat yet");
        nodeList.onHeartbeat(worker("w3", A1, 3));
        now += 2_000;
        assertTrue(nodeList.liveWorker(3).isPresent());
        assertEquals(
                "trivet.w3." + A1 + ".lane1",
                nodeList.liveWorker(3).orElseThrow().addressForPartition(7));
        now += 1;
        assertTrue(nodeList.liveWorker(3).isEmpty());
        assertTrue(nodeList.snapshot().worker(3).isPresent(), "silent, but not forgotten");
        nodeList.onHeartbeat(worker("w3", A1, 3));
        assertTrue(nodeList.liveWorker(3).isPresent());
        assertEquals(List.of(), events);
    }

    @Test
    void anExitedNodeIsSilentUntilItsNextHeartbeat() {
        nodeList.onHeartbeat(worker("w3", A1, 3));
        nodeList.markExited(B1);
        assertTrue(nodeList.liveWorker(3).isPresent());
        nodeList.markExited(A1);
        nodeList.markExited(A1);
        assertTrue(nodeList.liveWorker(3).isEmpty());
        assertTrue(nodeList.snapshot().worker(3).isPresent(), "still listed");
        nodeList.onHeartbeat(worker("w3", A1, 3));
        assertTrue(nodeList.liveWorker(3).isPresent());
        assertEquals(List.of("-" + A1), events);
    }

    @Test
    void aRestartedNodeReplacesTheSilentNodeWithItsName() {
        nodeList.onHeartbeat(worker("w3", A1, 3));
        now += 2_001;
        nodeList.onHeartbeat(worker("w3", B1, 3));
        assertEquals(List.of("-" + A1), events);
        assertEquals(1, nodeList.snapshot().nodes().size());
    }

    @Test
    void theLaterStartOfADatabaseReplacesTheEarlierOneAtOnce() {
        nodeList.onHeartbeat(worker("w3", B1, 3, lineage(4)));
        nodeList.onHeartbeat(worker("w3", A1, 3, lineage(5)));
        assertEquals(List.of("-" + B1), events);
        nodeList.onHeartbeat(worker("w3", B1, 3, lineage(4)));
        assertEquals(A1, nodeList.liveWorker(3).orElseThrow().session(), "the later start still wins");
    }

    @Test
    void twoLiveNodesCanShareAName() {
        nodeList.onHeartbeat(worker("w3", A1, 3));
        nodeList.onHeartbeat(worker("w3", B1, 4));
        assertEquals(List.of(), events);
        assertEquals(A1, nodeList.liveWorker(3).orElseThrow().session());
        assertEquals(B1, nodeList.liveWorker(4).orElseThrow().session());
    }

    @Test
    void silentNodesExpire() {
        nodeList.onHeartbeat(controller("c1", A1));
        now += 600_001;
        nodeList.onHeartbeat(worker("w4", B1, 4));
        assertEquals(List.of("-" + A1), events);
    }

    /** Workers that shut down later need to know whether this one left on purpose. */
    @Test
    void workersOfTheClusterMapNeverExpire() {
        nodeList.onHeartbeat(worker("w3", A1, 3));
        now += 600_001;
        nodeList.onHeartbeat(worker("w4", B1, 4));
        assertTrue(nodeList.snapshot().worker(3).isPresent());
    }

    @Test
    void nodesExpireEvenIfNoNodeJoins() {
        nodeList.onHeartbeat(controller("c1", A1));
        nodeList.onHeartbeat(worker("w4", B1, 4));
        now += 600_001;
        nodeList.onHeartbeat(worker("w4", B1, 4));
        assertEquals(List.of("-" + A1), events);
        assertEquals(1, nodeList.snapshot().nodes().size());
    }

    /** The removed node is the root of the TreeMap, whose entry is reused for its successor. */
    @Test
    void reportsOnlyTheRemovedNode() {
        nodeList.onHeartbeat(worker("w3", A1, 3));
        nodeList.onHeartbeat(worker("w4", B1, 4));
        nodeList.onHeartbeat(worker("w5", C1, 5));
        now += 2_001;
        events.clear();
        nodeList.onHeartbeat(worker("w4", D1, 4));
        assertEquals(List.of("-" + B1), events);
    }

    @Test
    void aSnapshotIsImmutable() {
        nodeList.onHeartbeat(worker("w3", A1, 3));
        NodeList.Snapshot before = nodeList.snapshot();
        nodeList.onHeartbeat(worker("w4", B1, 4));
        assertEquals(1, before.nodes().size());
        assertEquals(2, nodeList.snapshot().nodes().size());
        assertEquals(A1, nodeList.snapshot().byName("w3").orElseThrow().session());
        assertEquals(Optional.empty(), nodeList.snapshot().byName("w5"));
    }
}
