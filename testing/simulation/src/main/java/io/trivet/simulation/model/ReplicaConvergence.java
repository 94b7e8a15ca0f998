package io.trivet.simulation.model;

import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.simulation.workload.WorkerRows;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks that, after healing, all voters converge on the same rows and removed replicas store none. */
public final class ReplicaConvergence {
    private static final int COMPARE_INTERVAL_MILLIS = 20;
    /** Real workers start elections for leaderless partitions. For the models, this class does. */
    private static final int ELECTION_INTERVAL_MILLIS = 500;

    private final SimCluster cluster;
    private long nextComparisonAt;
    private long nextElectionAt;
    private Optional<String> difference = Optional.of("the replicas were never compared");

    public ReplicaConvergence(SimCluster cluster) {
        this.cluster = cluster;
    }

    boolean poll() {
        if (cluster.time().now() >= nextComparisonAt) {
            nextComparisonAt = cluster.time().now() + COMPARE_INTERVAL_MILLIS;
            difference = compare();
        }
        if (difference.isPresent()) {
            electMissingLeaders();
        }
        return difference.isEmpty();
    }

    public void electMissingLeaders() {
        if (cluster.time().now() >= nextElectionAt) {
            nextElectionAt = cluster.time().now() + ELECTION_INTERVAL_MILLIS;
            electMissingLeaders(newestMap());
        }
    }

    private void electMissingLeaders(ClusterMap map) {
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            int current = partition;
            boolean leaderless = cluster.workers().stream()
                    .flatMap(node -> replica(node, current).stream())
                    .noneMatch(replica -> replica.leaderBallots().containsKey(current));
            if (leaderless) {
                // The preferred leader may be retired (seed 100167).
                map.leaderCandidates(partition)
                        .mapToObj(cluster::worker)
                        .filter(node -> !node.isRetired())
                        .findFirst()
                        .flatMap(node -> replica(node, current))
                        .ifPresent(replica -> replica.tryToLead(current));
            }
        }
    }

    private static Optional<LaneReplicas> replica(SimWorker node, int partition) {
        return node.process().flatMap(process -> process.lane(partition).replicas());
    }

    Optional<String> difference() {
        return difference.map(message -> "replicas did not converge: " + message);
    }

    private ClusterMap newestMap() {
        return cluster.workers().stream()
                .flatMap(node -> node.process().flatMap(SimWorkerProcess::map).stream())
                .max(Comparator.comparingLong(ClusterMap::version))
                .orElseThrow();
    }

    private Optional<String> compare() {
        ClusterMap map = newestMap();
        return IntStream.range(0, map.partitions().size())
                .mapToObj(partition -> compare(map, partition))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** A removed replica must drop its rows only once it knows that it was removed. */
    private Optional<String> compare(ClusterMap map, int partition) {
        PartitionConfig config = map.config(partition);
        List<WorkerRows> workers = cluster.workers().stream()
                .filter(node -> config.isReplica(node.number()) ? !node.isRetired() : hasSeen(node, map, partition))
                .map(ReplicaConvergence::rowsOf)
                .toList();
        return WorkerRows.findDifference(partition, config, workers);
    }

    private static boolean hasSeen(SimWorker node, ClusterMap map, int partition) {
        return replica(node, partition)
                .flatMap(LaneReplicas::map)
                .filter(seen -> seen.version() == map.version())
                .isPresent();
    }

    private static WorkerRows rowsOf(SimWorker node) {
        InMemoryRows rows = node.database().rows();
        return new WorkerRows(node.toString(), Optional.of(node.number()), rows);
    }
}
