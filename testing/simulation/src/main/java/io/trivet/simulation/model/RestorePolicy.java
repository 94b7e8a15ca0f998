package io.trivet.simulation.model;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.RestoredDatabaseCheck;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.world.SimNodeRow;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Limits database restores to those that the protocol promises to detect and survive. */
final class RestorePolicy {
    private RestorePolicy() {}

    /** Whether a restored worker is still a replica of any partition. Two such workers could be a majority. */
    static boolean isReplacing(SimCluster cluster) {
        Optional<ClusterMap> newest = Stream.concat(
                        cluster.workers().stream()
                                .flatMap(node -> node.process().flatMap(SimWorkerProcess::map).stream()),
                        cluster.controllers().stream().flatMap(node -> node.map().stream()))
                .max(Comparator.comparingLong(ClusterMap::version));
        List<SimWorker> lost =
                cluster.workers().stream().filter(SimWorker::wasRestored).toList();
        boolean tooMany = 2 * (lost.size() + 1) >= cluster.workers().size() - lost.size();
        return newest.isEmpty() || tooMany || lost.stream().anyMatch(node -> isReplica(newest.get(), node));
    }

    private static boolean isReplica(ClusterMap map, SimWorker node) {
        return IntStream.range(ClusterMap.MAP_PARTITION, map.partitions().size())
                .anyMatch(partition -> map.config(partition).isReplica(node.number()));
    }

    /** Whether so many workers remember later commits that the lineage check must reach one of them. */
    static boolean isDetectable(SimCluster cluster, SimWorker worker, SimNodeRow backup) {
        return backup.map.isPresent() && isDetectable(cluster, worker, backup.map.get(), backup.commits);
    }

    /** A starting worker may get a newer map than that of its backup, and then asks other workers. */
    static boolean isDetectable(SimCluster cluster, SimWorker worker, ClusterMap map, long commits) {
        WorkerSet others = map.workersWithReplicas().without(worker.number());
        long informed = others.stream()
                .filter(other -> hasSeenLaterCommit(cluster.worker(other), worker.identity(), commits))
                .count();
        return informed > others.size() - RestoredDatabaseCheck.requiredReports(others.size());
    }

    private static boolean hasSeenLaterCommit(SimWorker node, UUID identity, long commits) {
        DatabaseLineage seen = node.database().node().seenLineages.get(identity);
        return seen != null && seen.commitCount() > commits;
    }
}
