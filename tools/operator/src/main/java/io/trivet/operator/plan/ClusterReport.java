package io.trivet.operator.plan;

import io.trivet.api.ClusterStatus;
import io.trivet.api.ClusterStatus.Node;
import io.trivet.api.ClusterVerdict;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The facts from one node's {@link ClusterStatus} that decide the next step.
 *
 * @param current false if another node has a newer cluster map, in which more workers may exist
 * @param workers all workers in the cluster map that were not removed, the oldest first
 * @param moving counts partitions, as does {@code unavailable}
 * @param outage says what has no quorum
 * @param releases the names of the live nodes' releases
 * @param finalizable whether all nodes run a release that waits for its finalization
 */
public record ClusterReport(
        String id,
        boolean current,
        List<Worker> workers,
        int replicationFactor,
        int moving,
        ClusterVerdict verdict,
        int unavailable,
        Optional<String> outage,
        String releases,
        boolean finalizable) {

    /**
     * One database in the cluster map. A name occurs twice after a pod has got an empty disk.
     *
     * @param healthy whether the worker is up, and can use its database
     */
    public record Worker(
            String name, int number, String zone, boolean healthy, boolean draining, int replicas, boolean mapVoter) {
        boolean isEmpty() {
            return replicas == 0 && !mapVoter;
        }
    }

    public static ClusterReport of(Map<String, ?> json) {
        ClusterStatus status = ClusterStatus.of(json);
        // Such a cluster would look healthy and empty, and the operator would delete disks without a drain.
        if (status.id().isEmpty() || status.partitions().count() == 0 || status.replicas() == 0) {
            throw new IllegalArgumentException("A worker's status of the cluster is incomplete.");
        }
        List<ClusterStatus.Versions> live = status.nodes().stream()
                .filter(node -> node.status().equals("UP"))
                .map(Node::versions)
                .toList();
        List<Worker> workers = status.nodes().stream()
                .filter(node -> !List.of("", "removed").contains(node.storage().membership()))
                .map(node -> new Worker(
                        node.name(),
                        node.storage().number(),
                        node.zone(),
                        node.isServing(),
                        node.storage().membership().equals("draining"),
                        node.storage().replicas(),
                        node.storage().mapVoter()))
                .sorted(Comparator.comparingInt(Worker::number))
                .toList();
        ClusterStatus.Partitions partitions = status.partitions();
        String releases = live.stream()
                .map(ClusterStatus.Versions::release)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
        return new ClusterReport(
                status.id(),
                live.stream().allMatch(versions -> versions.map() <= status.mapVersion()),
                workers,
                status.replicas(),
                partitions.moving(),
                ClusterVerdict.of(json),
                partitions.unavailable(),
                partitions.outage(),
                releases,
                status.upgrade().pending() && status.upgrade().obstacle().isEmpty());
    }

    List<Worker> workersNamed(String name) {
        return workers.stream().filter(worker -> worker.name().equals(name)).toList();
    }

    boolean isExhausted(WorkerPod pod) {
        return verdict.findings().stream()
                .anyMatch(
                        found -> found.node().equals(pod.name()) && found.kind().equals("disk-exhausted"));
    }

    boolean isReplaced(Worker worker) {
        return workersNamed(worker.name()).stream().anyMatch(other -> other.number() > worker.number());
    }
}
