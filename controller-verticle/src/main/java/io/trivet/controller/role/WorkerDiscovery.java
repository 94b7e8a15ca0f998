package io.trivet.controller.role;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.planning.UpgradePlanner;
import io.trivet.core.topology.BootstrapSafetyCheck;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.ActiveControllerElection;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Finds live workers by their heartbeats, whether or not they are in the cluster map. */
record WorkerDiscovery(NodeList nodeList) {
    /** The live workers that have reported a database. */
    List<NodeInfo> workers() {
        return nodeList.liveNodes().stream()
                .filter(node -> node.role() == Heartbeat.Role.WORKER)
                .filter(node -> node.heartbeat().lineage().isPresent())
                .toList();
    }

    /** The live workers that have passed the lineage check. Only their lineages can be trusted. */
    List<WorkerReport> servingWorkers() {
        return workers().stream()
                .filter(node -> node.heartbeat().node().number().isPresent())
                .map(WorkerDiscovery::describe)
                .toList();
    }

    List<NodeInfo> workersInMapExcept(WorkerSet excluded, ClusterMap map) {
        return workers().stream()
                .filter(node -> map.worker(lineage(node).identity())
                        .filter(worker -> !excluded.contains(worker.number()))
                        .isPresent())
                .toList();
    }

    /** Lists the controllers too. */
    List<UpgradePlanner.LiveNode> releases() {
        return nodeList.liveNodes().stream()
                .map(info -> info.heartbeat().node())
                .map(node -> new UpgradePlanner.LiveNode(node.name(), node.number(), node.release()))
                .toList();
    }

    Optional<NodeInfo> activeController() {
        return ActiveControllerElection.find(nodeList);
    }

    Optional<NodeInfo> worker(UUID identity) {
        return workers().stream()
                .filter(node -> lineage(node).identity().equals(identity))
                .findFirst();
    }

    /** The cluster map is always stored by lane 0. */
    static String mapVoterAddress(NodeInfo worker) {
        return worker.address(EventBusAddresses.laneEndpoint(0));
    }

    static Map<String, BootstrapSafetyCheck.DiscoveredWorker> byName(List<NodeInfo> workers) {
        Map<String, BootstrapSafetyCheck.DiscoveredWorker> byName = new TreeMap<>();
        workers.forEach(node -> byName.put(
                node.name(),
                new BootstrapSafetyCheck.DiscoveredWorker(
                        node.name(),
                        lineage(node).identity(),
                        node.heartbeat().cluster().map(Heartbeat.Cluster::id))));
        return byName;
    }

    static WorkerReport describe(NodeInfo worker) {
        DatabaseLineage lineage = lineage(worker);
        Heartbeat.Node node = worker.heartbeat().node();
        return new WorkerReport(
                worker.name(),
                lineage.identity(),
                lineage.incarnation(),
                lineage.commitCount(),
                node.httpUrl(),
                node.zone());
    }

    private static DatabaseLineage lineage(NodeInfo worker) {
        return worker.heartbeat().lineage().orElseThrow();
    }

    /** The details from a worker's heartbeat that go into the cluster map. */
    record WorkerReport(String name, UUID identity, long incarnation, long commitCount, String address, String zone) {
        WorkerInfo toWorkerInfo(int number) {
            return new WorkerInfo(
                    number, identity, name, incarnation, commitCount, WorkerInfo.State.ACTIVE, address, zone);
        }
    }
}
