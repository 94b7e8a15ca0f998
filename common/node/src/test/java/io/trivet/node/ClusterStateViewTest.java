package io.trivet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.LostWorkerDetector;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class ClusterStateViewTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode localNode = network.addNode("c1", 5_000);
    private final InMemoryNode one = network.addNode("w1", 0);
    private final InMemoryNode two = network.addNode("w2", 0);
    private final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    private final LostWorkerDetector availability = new LostWorkerDetector(
            localNode.nodeList(), localNode.scheduler(), new FailureDetectionSettings(2_000, 6_000, 0));
    private final ClusterStateView view =
            new ClusterStateView(localNode.nodeList(), maps, availability, "c1", Role.CONTROLLER);

    private void receiveHeartbeat(InMemoryNode sender, int number, Map<Integer, Ballot> leads) {
        localNode.nodeList().onHeartbeat(MembershipSamples.worker(sender, number, 1, 1, leads));
    }

    private List<String> names() {
        return view.nodes().stream().map(node -> node.node().name()).toList();
    }

    private NodeHealth health(String name) {
        return view.nodes().stream()
                .filter(node -> node.node().name().equals(name))
                .findFirst()
                .map(NodeStatus::health)
                .orElseThrow();
    }

    @Test
    void listsThisNodeBeforeAnyHeartbeat() {
        assertEquals("c1", view.self().node().name());
        assertEquals(List.of(view.self()), view.nodes());
    }

    @Test
    void hidesTheStoredMapUntilTheFirstHeartbeat() {
        maps.offer(MembershipSamples.map(4));
        assertEquals(Optional.empty(), view.map());
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 0));
        assertEquals(maps.newest(), view.map());
    }

    @Test
    void namesTheActiveController() {
        assertEquals(Optional.empty(), view.activeController());
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 1));
        assertEquals(Optional.of("c1"), view.activeController());
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 0));
        assertEquals(Optional.empty(), view.activeController(), "it has left");
    }

    @Test
    void listsWorkersThatNeverSentAHeartbeat() {
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 0));
        maps.offer(MembershipSamples.map(4));
        receiveHeartbeat(one, 1, Map.of());
        assertEquals(List.of("w1", "c1", "w0", "w2"), names());
        assertEquals(NodeStatus.NEVER_HEARD, view.nodes().get(2).heartbeatAgeMillis());
    }

    @Test
    void hidesARemovedWorkerOnceItIsSilent() {
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 0));
        receiveHeartbeat(one, 1, Map.of());
        ClusterMap map = MembershipSamples.map(4);
        maps.offer(map.nextVersion()
                .worker(map.worker(1).orElseThrow().withState(WorkerInfo.State.REMOVED))
                .build());
        assertEquals(NodeHealth.UP, health("w1"));
        network.advance(2_001);
        assertEquals(List.of("c1", "w0", "w2"), names());
    }

    /** A removed worker that is started by mistake exits as soon as it sees the map. */
    @Test
    void hidesASilentWorkerThatStartedAfterItsRemoval() {
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 0));
        localNode.nodeList().onHeartbeat(MembershipSamples.newWorker(one, 1, Optional.of(MembershipSamples.CLUSTER)));
        ClusterMap map = MembershipSamples.map(4);
        maps.offer(map.nextVersion()
                .worker(map.worker(1).orElseThrow().withState(WorkerInfo.State.REMOVED))
                .build());
        network.advance(2_001);
        assertEquals(List.of("c1", "w0", "w2"), names());
    }

    @Test
    void reportsAWorkerThatIsShuttingDown() {
        Heartbeat heartbeat = MembershipSamples.worker(one, 1, 1, 1, Map.of());
        StoreReport leaves = new StoreReport(Status.LEAVING, "it leaves", 0, 0, 0);
        Heartbeat last = new Heartbeat(
                heartbeat.node(), heartbeat.cluster(), heartbeat.lineage(), 1, heartbeat.partitions(), leaves, 0, 0);
        localNode.nodeList().onHeartbeat(last);
        assertEquals(Stats.LEAVING, view.nodes().get(1).stats().database());
    }

    @Test
    void onlyOtherNodesBecomeSuspectOrDown() {
        availability.start(maps);
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 0));
        receiveHeartbeat(one, 1, Map.of());
        network.advance(2_000);
        assertEquals(NodeHealth.SUSPECT, health("w1"));
        network.advance(4_000);
        assertEquals(NodeHealth.DOWN, health("w1"));
        assertEquals(NodeHealth.UP, view.self().health());
        assertEquals(0, view.self().heartbeatAgeMillis());
    }

    @Test
    void noNodeIsDownRightAfterALocalFreeze() {
        availability.start(maps);
        receiveHeartbeat(one, 1, Map.of());
        network.advance(1_000);
        localNode.freeze(30_000);
        network.advance(30_000);
        assertEquals(NodeHealth.UP, health("w1"));
    }

    @Test
    void theLiveWorkerWithTheHighestBallotIsTheLeader() {
        receiveHeartbeat(one, 1, Map.of(0, Ballot.of(0, 9, 1)));
        receiveHeartbeat(two, 2, Map.of(0, Ballot.of(0, 8, 2)));
        assertEquals(OptionalInt.of(1), view.leader(0));
        assertEquals(OptionalInt.empty(), view.leader(1));
        network.advance(2_001);
        receiveHeartbeat(two, 2, Map.of(0, Ballot.of(0, 8, 2)));
        assertEquals(OptionalInt.of(2), view.leader(0));
    }
}
