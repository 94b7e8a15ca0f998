package io.trivet.simulation.cluster;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.world.SimNodeRow;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which restored databases the protocol promises to notice and to survive. No others are restored here. */
final class RestorePolicy {
    private RestorePolicy() {}

    /** Whether a worker that lost its identity is still a replica of anything: two at once could be a majority. */
    static boolean isReplacing(SimCluster cluster) {
        Optional<ClusterMap> newest = Stream.concat(
                        cluster.workers().stream()
                                .flatMap(node -> node.process().flatMap(SimWorkerProcess::map).stream()),
                        cluster.controllers().stream().flatMap(node -> node.map().stream()))
                .max(Comparator.comparingLong(ClusterMap::version));
        List<SimWorker> lost =
                cluster.workers().stream().filter(SimWorker::wasRestored).toList();
        boolean tooMany = 2 * (lost.size() + 1) >= cluster.workers().size() - lost.size();
        return newest.isEmpty() || tooMany || lost.stream().anyMatch(node -> isMember(newest.get(), node));
    }

    private static boolean isMember(ClusterMap map, SimWorker node) {
        return IntStream.range(ClusterMap.MAP_PARTITION, map.partitions().size())
                .anyMatch(partition -> map.config(partition).isReplica(node.number()));
    }

    /** So many have heard of later beats, and remember, that one of them is among those that will be asked. */
    static boolean isDetectable(SimCluster cluster, SimWorker worker, SimNodeRow backup) {
        if (backup.map.isEmpty()) {
            return false;
        }
        WorkerSet others = backup.map.get().workersWithReplicas().without(worker.number());
        long informed = others.stream()
                .filter(other -> hasSeenLaterCommit(cluster.worker(other), worker.identity(), backup.commits))
                .count();
        return informed > others.size() - DatabaseLineage.requiredReports(others.size());
    }

    private static boolean hasSeenLaterCommit(SimWorker node, UUID identity, long beat) {
        DatabaseLineage seen = node.database().node().seenLineages.get(identity);
        return seen != null && seen.commitCount() > beat;
    }
}
