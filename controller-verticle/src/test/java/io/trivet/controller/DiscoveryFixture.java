package io.trivet.controller;

import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat;
import java.util.Optional;
import java.util.UUID;

/** A controller, and workers that are in no map, as they are heard. */
final class DiscoveryFixture {
    final InMemoryNetwork street = new InMemoryNetwork();
    final InMemoryNode here = street.addNode("c1", 7_000);
    final WorkerDiscovery heard = new WorkerDiscovery(here.nodeList());

    /** A worker is heard, once. */
    void sendHeartbeat(int worker) {
        sendHeartbeat("w" + worker, worker, Optional.empty());
    }

    void sendHeartbeat(String name, int database, Optional<UUID> cluster) {
        Heartbeat beat = MembershipSamples.newWorker(street.addNode(name, 0), database, cluster);
        Heartbeat.Node node = beat.node();
        here.nodeList()
                .onHeartbeat(new Heartbeat(
                        new Heartbeat.Node(
                                node.role(),
                                name,
                                name + "-" + database,
                                node.number(),
                                node.lanes(),
                                node.httpUrl(),
                                node.zone(),
                                node.version()),
                        beat.cluster(),
                        beat.lineage(),
                        beat.mapVersion(),
                        beat.partitions(),
                        beat.store(),
                        0,
                        0));
    }
}
