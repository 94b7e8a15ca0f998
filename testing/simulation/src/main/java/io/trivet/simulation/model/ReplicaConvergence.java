package io.trivet.simulation.model;

import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that, after healing, all voters converge on the same rows and removed replicas store none. Reads cannot show
 * this, because they are correct as long as a quorum is.
 */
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
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            int current = partition;
            Map<Integer, Map<Bytes, Row>> rowsByVoter = new TreeMap<>();
            map.config(partition).voters().stream()
                    .filter(voter -> !cluster.worker(voter).isRetired())
                    .forEach(voter -> rowsByVoter.put(voter, rows(voter, current)));
            if (rowsByVoter.values().stream().distinct().count() > 1) {
                return Optional.of("p" + partition + " " + map.config(partition) + ": " + rowsByVoter);
            }
            Optional<SimWorker> removed = findRemovedReplicaWithRows(map, partition);
            if (removed.isPresent()) {
                return Optional.of(removed.get() + ", removed from p" + partition + " by " + map.config(partition)
                        + ", still stores " + rows(removed.get().number(), partition));
            }
        }
        return Optional.empty();
    }

    /** The second half of invariant 8: a replica that knows it was removed has dropped its rows. */
    private Optional<SimWorker> findRemovedReplicaWithRows(ClusterMap map, int partition) {
        return cluster.workers().stream()
                .filter(node -> !map.config(partition).isReplica(node.number()))
                .filter(node -> hasSeen(node, map, partition))
                .filter(node -> !rows(node.number(), partition).isEmpty())
                .findFirst();
    }

    private static boolean hasSeen(SimWorker node, ClusterMap map, int partition) {
        return replica(node, partition)
                .flatMap(LaneReplicas::map)
                .filter(seen -> seen.version() == map.version())
                .isPresent();
    }

    private Map<Bytes, Row> rows(int worker, int partition) {
        Map<Bytes, Row> rows = new TreeMap<>();
        cluster.worker(worker)
                .database()
                .rows()
                .entries(partition)
                .forEach(entry -> rows.put(entry.key(), entry.row()));
        return rows;
    }
}
