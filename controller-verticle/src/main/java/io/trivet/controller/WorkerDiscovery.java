package io.trivet.controller;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.BootstrapCheck;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.ActiveController;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Who is heard now, as the keeper of the map needs it. */
final class WorkerDiscovery {
    private final NodeList roster;

    WorkerDiscovery(NodeList roster) {
        this.roster = roster;
    }

    /** Workers that have told of their database. */
    List<NodeInfo> workers() {
        return roster.liveNodes().stream()
                .filter(peer -> peer.role() == Heartbeat.Role.WORKER)
                .filter(peer -> peer.heartbeat().lineage().isPresent())
                .toList();
    }

    /** What workers tell that serve: nothing is believed of a database that nobody has vouched for. */
    List<DiscoveredWorker> servingWorkers() {
        return workers().stream()
                .filter(peer -> peer.heartbeat().node().number().isPresent())
                .map(WorkerDiscovery::describe)
                .toList();
    }

    /** Workers of the map that are there, and are none of these. */
    List<NodeInfo> workersInMapExcept(WorkerSet excluded, ClusterMap map) {
        return workers().stream()
                .filter(peer -> map.worker(lineage(peer).identity())
                        .filter(worker -> !excluded.contains(worker.number()))
                        .isPresent())
                .toList();
    }

    Optional<NodeInfo> activeController() {
        return ActiveController.find(roster);
    }

    Optional<NodeInfo> worker(UUID identity) {
        return workers().stream()
                .filter(peer -> lineage(peer).identity().equals(identity))
                .findFirst();
    }

    /** The desk that the map's own partition has there. */
    static String mapVoterAddress(NodeInfo worker) {
        return worker.address(EventBusAddresses.laneEndpoint(0));
    }

    /** Workers by name, as the first start of a cluster judges them. */
    static Map<String, BootstrapCheck.DiscoveredWorker> byName(List<NodeInfo> workers) {
        Map<String, BootstrapCheck.DiscoveredWorker> byName = new TreeMap<>();
        workers.forEach(peer -> byName.put(
                peer.name(),
                new BootstrapCheck.DiscoveredWorker(
                        peer.name(), lineage(peer).identity(), peer.heartbeat().cluster())));
        return byName;
    }

    static DiscoveredWorker describe(NodeInfo worker) {
        DatabaseLineage lineage = lineage(worker);
        Heartbeat.Node node = worker.heartbeat().node();
        return new DiscoveredWorker(
                worker.name(),
                lineage.identity(),
                lineage.incarnation(),
                lineage.commitCount(),
                node.httpUrl(),
                node.zone());
    }

    static DatabaseLineage lineage(NodeInfo worker) {
        return worker.heartbeat().lineage().orElseThrow();
    }

    /** A worker that was heard and is to be in the map. */
    record DiscoveredWorker(String name, UUID identity, long incarnation, long beat, String address, String zone) {}
}
