package io.trivet.controller.role;

import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat;
import java.util.Optional;
import java.util.UUID;

/** Delivers heartbeats of new workers to a controller's {@link WorkerDiscovery}. */
final class DiscoveryFixture {
    final InMemoryNetwork network = new InMemoryNetwork();
    final InMemoryNode localNode = network.addNode("c1", 7_000);
    final WorkerDiscovery discovery = new WorkerDiscovery(localNode.nodeList());

    void sendHeartbeat(int worker) {
        sendHeartbeat("w" + worker, worker, Optional.empty());
    }

    void sendHeartbeat(String name, int database, Optional<UUID> cluster) {
        Heartbeat heartbeat = MembershipSamples.newWorker(network.addNode(name, 0), database, cluster);
        Heartbeat.Node node = heartbeat.node();
        localNode
                .nodeList()
                .onHeartbeat(new Heartbeat(
                        new Heartbeat.Node(
                                node.role(),
                                name,
                                name + "-" + database,
                                node.number(),
                                node.lanes(),
                                node.httpUrl(),
                                node.zone(),
                                node.release()),
                        heartbeat.cluster(),
                        heartbeat.lineage(),
                        heartbeat.mapVersion(),
                        heartbeat.partitions(),
                        heartbeat.store(),
                        0,
                        0));
    }
}
