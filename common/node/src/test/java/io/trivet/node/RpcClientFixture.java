package io.trivet.node;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.ClusterMembership.LocalLanes;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.HeartbeatAddressLookup;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.LostWorkerDetector;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A controller's RPC endpoint, and three workers that send heartbeats and have one stub lane each. */
final class RpcClientFixture {
    static final int PARTITIONS = 6;

    final InMemoryNetwork network = new InMemoryNetwork();
    final InMemoryNode localNode = network.addNode("c1", 5_000);
    final RpcEndpoint endpoint = localNode.openEndpoint(
            EventBusAddresses.MAIN_ENDPOINT, (from, request) -> Future.failedFuture("unexpected request"));
    final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    final HeartbeatAddressLookup directory = new HeartbeatAddressLookup(localNode.nodeList(), () -> LocalLanes.NONE);
    final LostWorkerDetector availability = new LostWorkerDetector(
            localNode.nodeList(), localNode.scheduler(), new FailureDetectionSettings(2_000, 6_000, 0));
    final ClusterStateView cluster =
            new ClusterStateView(localNode.nodeList(), maps, availability, "c1", Heartbeat.Role.CONTROLLER);
    final List<InMemoryNode> workers = new ArrayList<>();
    final List<StubLane> lanes = new ArrayList<>();
    final ClusterMap map = MembershipSamples.map(PARTITIONS);

    RpcClientFixture() {
        maps.offer(map);
        for (int number = 0; number < 3; number++) {
            InMemoryNode worker = network.addNode("w" + number, 100_000L * number);
            StubLane lane = new StubLane();
            worker.openEndpoint("lane0", lane);
            workers.add(worker);
            lanes.add(lane);
            int self = number;
            worker.startHeartbeats(() -> MembershipSamples.worker(worker, self, 1, map.version(), leads(self, lane)));
        }
        network.advance(10);
    }

    private static Map<Integer, Ballot> leads(int worker, StubLane lane) {
        Map<Integer, Ballot> leads = new TreeMap<>();
        lane.verified.forEach(partition -> leads.put(partition, Ballot.of(0, 1, worker)));
        return leads;
    }

    /** Makes every partition's preferred leader its leader. */
    void leadAll() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            lanes.get(map.assignment(partition).preferredLeader()).verified.add(partition);
        }
    }
}
