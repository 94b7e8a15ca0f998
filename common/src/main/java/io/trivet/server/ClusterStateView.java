package io.trivet.server;

import io.trivet.core.planning.Planner;
import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.membership.ActiveController;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.FailureDetector;
import io.trivet.membership.NodeHealth;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.membership.WorkerAvailability;
import io.trivet.transport.message.Heartbeat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** What this process knows of the cluster, from heartbeats and the map. */
final class ClusterStateView implements ClusterInfo {
    private final NodeList roster;
    private final ClusterMapTracker maps;
    private final WorkerAvailability attendance;
    private final String self;
    private final Role role;

    ClusterStateView(
            NodeList roster, ClusterMapTracker maps, WorkerAvailability attendance, String self, Heartbeat.Role role) {
        this.roster = roster;
        this.maps = maps;
        this.attendance = attendance;
        this.self = self;
        this.role = role(role);
    }

    /** Nothing before anybody was heard: what a database remembers may be long out of date, and nobody serves by it. */
    @Override
    public Optional<ClusterMap> map() {
        return roster.snapshot().nodes().isEmpty() ? Optional.empty() : maps.newest();
    }

    /** Before its own first heartbeat it knows no more of itself than its name. */
    @Override
    public NodeStatus self() {
        return roster.snapshot().byName(self).map(this::status).orElseGet(this::selfWithoutHeartbeat);
    }

    @Override
    public List<NodeStatus> nodes() {
        List<NodeStatus> nodes = new ArrayList<>();
        List<NodeInfo> peers = roster.snapshot().nodes();
        if (roster.snapshot().byName(self).isEmpty()) {
            nodes.add(selfWithoutHeartbeat());
        }
        peers.stream().filter(peer -> !isRemovedAndSilent(peer)).forEach(peer -> nodes.add(status(peer)));
        maps.newest()
                .ifPresent(map -> map.workers().stream()
                        .filter(worker -> worker.state() != WorkerInfo.State.REMOVED && !hasHeartbeat(peers, worker))
                        .forEach(worker -> nodes.add(workerWithoutHeartbeat(
                                worker.name(), OptionalInt.of(worker.number()), worker.address(), worker.zone()))));
        return nodes;
    }

    /** It has fallen silent, and nothing is expected of it any more. Removed before it started, it has no number. */
    private boolean isRemovedAndSilent(NodeInfo peer) {
        return roster.isSilent(peer)
                && peer.heartbeat()
                        .lineage()
                        .flatMap(life -> maps.newest().flatMap(map -> map.worker(life.identity())))
                        .filter(worker -> worker.state() == WorkerInfo.State.REMOVED)
                        .isPresent();
    }

    private static boolean hasHeartbeat(List<NodeInfo> peers, WorkerInfo worker) {
        return peers.stream()
                .flatMap(peer -> peer.heartbeat().lineage().stream())
                .anyMatch(life -> life.identity().equals(worker.identity()));
    }

    @Override
    public RebalanceProgress progress() {
        return maps.newest()
                .map(map -> RebalanceProgress.of(
                        map, attendance.clusterHealth(map), new Planner.Settings(map.replicationFactor(), 1)))
                .orElse(RebalanceProgress.DONE);
    }

    @Override
    public Optional<String> activeController() {
        return ActiveController.find(roster).map(NodeInfo::name);
    }

    /** The highest ballot of those that say they lead. */
    @Override
    public OptionalInt leader(int partition) {
        return roster.liveNodes().stream()
                .flatMap(peer ->
                        Optional.ofNullable(
                                peer.heartbeat().partitions().leaderBallots().get(partition))
                                .stream())
                .max(Comparator.naturalOrder())
                .map(ballot -> OptionalInt.of(ballot.worker()))
                .orElse(OptionalInt.empty());
    }

    private NodeStatus status(NodeInfo peer) {
        Heartbeat beat = peer.heartbeat();
        Heartbeat.Node node = beat.node();
        long silenceMillis = node.name().equals(self) ? 0 : roster.heartbeatAgeMillis(peer);
        return new NodeStatus(
                new NodeStatus.Node(node.name(), node.number(), node.httpUrl(), node.zone(), node.version()),
                role(node.role()),
                attendance.health(silenceMillis),
                silenceMillis,
                vitals(beat, attendance.health(silenceMillis) == NodeHealth.DOWN));
    }

    /** Whoever is down leads nothing any more, whatever it said last. */
    private static Stats vitals(Heartbeat beat, boolean down) {
        Heartbeat.PartitionReport duties = down ? Heartbeat.PartitionReport.NONE : beat.partitions();
        Heartbeat.StoreReport store = beat.store();
        return new Stats(
                storeStatus(store),
                store.commitMicros(),
                store.keys(),
                store.bytes(),
                beat.mapVersion(),
                duties.leaderBallots().size(),
                duties.verifiedCount(),
                duties.missedWrites());
    }

    private static String storeStatus(Heartbeat.StoreReport store) {
        if (store.status() == Heartbeat.Status.LEAVING) {
            return Stats.LEAVING;
        }
        return store.reason().isEmpty() ? Stats.OK : store.reason();
    }

    private static Role role(Heartbeat.Role role) {
        return role == Heartbeat.Role.WORKER ? Role.WORKER : Role.CONTROLLER;
    }

    private NodeStatus selfWithoutHeartbeat() {
        NodeStatus.Node node = new NodeStatus.Node(self, OptionalInt.empty(), "", "", "");
        return new NodeStatus(node, role, NodeHealth.UP, 0, Stats.UNKNOWN);
    }

    private NodeStatus workerWithoutHeartbeat(String name, OptionalInt number, String url, String zone) {
        return new NodeStatus(
                new NodeStatus.Node(name, number, url, zone, ""),
                Role.WORKER,
                attendance.health(FailureDetector.NEVER_HEARD),
                NodeStatus.NEVER_HEARD,
                Stats.UNKNOWN);
    }
}
