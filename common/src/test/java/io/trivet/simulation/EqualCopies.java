package io.trivet.simulation;

import io.trivet.cluster.ClusterMap;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * When all is mended every voter has to come to the same rows, and whoever is a member no more to none. Reads would not
 * show it if one did not: they are right as long as a quorum is.
 */
final class EqualCopies {
    private static final int LOOK_EVERY = 20;
    /** A worker's host sees to partitions that nobody leads ({@code Vacancies}); here it is done by this. */
    private static final int LEAD_EVERY = 500;

    private final Cluster cluster;
    private long nextLook;
    private long nextLead;
    private Optional<String> difference = Optional.of("nobody has looked");

    EqualCopies(Cluster cluster) {
        this.cluster = cluster;
    }

    boolean areThere() {
        if (cluster.time().now() >= nextLook) {
            nextLook = cluster.time().now() + LOOK_EVERY;
            difference = look();
        }
        if (difference.isPresent() && cluster.time().now() >= nextLead) {
            nextLead = cluster.time().now() + LEAD_EVERY;
            fillVacancies(newestMap());
        }
        return difference.isEmpty();
    }

    private void fillVacancies(ClusterMap map) {
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            int of = partition;
            boolean vacant = cluster.workers().stream()
                    .flatMap(node -> replica(node, of).stream())
                    .noneMatch(replica -> replica.leaderBallots().containsKey(of));
            if (vacant) {
                replica(cluster.worker(map.assignment(partition).primary()), partition)
                        .ifPresent(replica -> replica.tryToLead(of));
            }
        }
    }

    private static Optional<LaneReplicas> replica(WorkerNode node, int partition) {
        return node.process().flatMap(process -> process.lane(partition).replica());
    }

    /** What is left of a difference after all that time. */
    Optional<String> difference() {
        return difference.map(what -> "not repaired: " + what);
    }

    private ClusterMap newestMap() {
        return cluster.workers().stream()
                .flatMap(node -> node.process().flatMap(WorkerProcess::map).stream())
                .max(Comparator.comparingLong(ClusterMap::version))
                .orElseThrow();
    }

    private Optional<String> look() {
        ClusterMap map = newestMap();
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            int of = partition;
            Map<Integer, Map<Bytes, Row>> copies = new TreeMap<>();
            map.config(partition).voters().stream()
                    .filter(voter -> !cluster.worker(voter).isRetired())
                    .forEach(voter -> copies.put(voter, rows(voter, of)));
            if (copies.values().stream().distinct().count() > 1) {
                return Optional.of("p" + partition + " " + map.config(partition) + ": " + copies);
            }
            Optional<WorkerNode> hoarder = hoarder(map, partition);
            if (hoarder.isPresent()) {
                return Optional.of(hoarder.get() + ", no member of p" + partition + " by " + map.config(partition)
                        + ", still stores " + rows(hoarder.get().number(), partition));
            }
        }
        return Optional.empty();
    }

    /** The other half of invariant 8: who has seen that it is no member has dropped what it stored. */
    private Optional<WorkerNode> hoarder(ClusterMap map, int partition) {
        return cluster.workers().stream()
                .filter(node -> !map.config(partition).isMember(node.number()))
                .filter(node -> hasSeen(node, map, partition))
                .filter(node -> !rows(node.number(), partition).isEmpty())
                .findFirst();
    }

    /** One whose process or store is away, or has not heard of it yet, will see it later. */
    private static boolean hasSeen(WorkerNode node, ClusterMap map, int partition) {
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
