package io.trivet.console;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The state of the cluster at one moment.
 *
 * @param at monotonic time in milliseconds
 * @param leaders the leader of each partition, if known
 * @param draining the number of replicas left on each draining worker
 */
record ClusterSnapshot(
        long at,
        Map<String, NodeStatus> nodes,
        List<OptionalInt> leaders,
        List<Integer> preferredLeaders,
        Map<String, Integer> draining,
        RebalanceProgress progress,
        Optional<String> activeController) {

    static ClusterSnapshot of(ClusterInfo cluster, long now) {
        List<ClusterMap.Assignment> partitions =
                cluster.map().map(ClusterMap::partitions).orElse(List.of());
        return new ClusterSnapshot(
                now,
                byName(cluster.nodes()),
                IntStream.range(0, partitions.size()).mapToObj(cluster::leader).toList(),
                partitions.stream().map(ClusterMap.Assignment::preferredLeader).toList(),
                cluster.map().map(ClusterSnapshot::draining).orElse(Map.of()),
                cluster.progress(),
                cluster.activeController());
    }

    /**
     * Two workers share a name while one replaces the other. Prefers the worker that is up, and then the later entry.
     */
    static Map<String, NodeStatus> byName(List<NodeStatus> all) {
        Map<String, NodeStatus> nodes = new LinkedHashMap<>();
        all.forEach(node -> nodes.merge(node.node().name(), node, ClusterSnapshot::preferUp));
        return nodes;
    }

    private static NodeStatus preferUp(NodeStatus earlier, NodeStatus later) {
        return earlier.health() == NodeHealth.UP && later.health() != NodeHealth.UP ? earlier : later;
    }

    private static Map<String, Integer> draining(ClusterMap map) {
        return map.workers().stream()
                .filter(worker -> worker.state() == WorkerInfo.State.DRAINING)
                .collect(Collectors.toMap(WorkerInfo::name, worker -> map.replicaCount(worker.number()), Integer::sum));
    }

    /** Stands for the time before the first snapshot, so that an outage that has already begun is reported too. */
    ClusterSnapshot withHealthyPartitions() {
        return new ClusterSnapshot(
                at, nodes, leaders, preferredLeaders, draining, RebalanceProgress.DONE, activeController);
    }

    boolean isFullyAvailable() {
        return !leaders.isEmpty()
                && progress.unavailable() == 0
                && leaders.stream().allMatch(OptionalInt::isPresent);
    }

    long workerCount() {
        return nodes.values().stream()
                .filter(node -> node.role() == NodeStatus.Role.WORKER)
                .count();
    }

    List<Integer> ledBy(int worker) {
        return IntStream.range(0, leaders.size())
                .filter(partition -> isLedBy(partition, worker))
                .boxed()
                .toList();
    }

    private boolean isLedBy(int partition, int worker) {
        return partition < leaders.size() && leaders.get(partition).orElse(-1) == worker;
    }

    boolean hasOtherLeaderThan(int partition, int worker) {
        return partition >= leaders.size()
                || leaders.get(partition).isPresent() && leaders.get(partition).getAsInt() != worker;
    }
}
