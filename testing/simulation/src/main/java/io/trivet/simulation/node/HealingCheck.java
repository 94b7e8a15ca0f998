package io.trivet.simulation.node;

import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeList;
import io.trivet.simulation.workload.WorkerRows;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds what a cluster of real nodes has not healed yet. It only looks, and never helps. */
record HealingCheck(NodeCluster cluster) {
    Optional<String> problem() {
        Optional<ClusterMap> map = cluster.invariants().newestMap();
        return map.isEmpty() ? Optional.of("the cluster has no map") : problemWith(map.get());
    }

    private Optional<String> problemWith(ClusterMap map) {
        for (SimNode node : cluster.nodes()) {
            if (!node.process().isReady()
                    || node.process().node().membership().maps().version() < map.version()) {
                return Optional.of(node + " is not ready, or lacks the newest map");
            }
            NodeList known = node.process().node().membership().nodeList();
            if (!cluster.workers().stream()
                    .allMatch(worker -> worker.number()
                            .filter(number -> known.canLead(number) && !known.isSlow(number))
                            .filter(number -> !known.isCatchingUp(number))
                            .isPresent())) {
                return Optional.of(node + " misses a healthy worker");
            }
        }
        if (cluster.nodes().stream()
                        .filter(node -> node.process().leadsTheMap())
                        .count()
                != 1) {
            return Optional.of("no single controller leads");
        }
        return IntStream.range(ClusterMap.MAP_PARTITION, map.partitions().size())
                .mapToObj(partition -> problemWith(map, partition).map(problem -> "p" + partition + " " + problem))
                .flatMap(Optional::stream)
                .findFirst()
                .or(this::differingReplicas)
                .or(() -> cluster.invariants().anyIntent().map(intent -> "an intent remains: " + intent));
    }

    /** A drained worker gets no replicas, even if too few other workers are left. */
    private List<WorkerInfo> activeWorkers(ClusterMap map) {
        return cluster.workers().stream()
                .flatMap(worker -> worker.number().flatMap(map::worker).stream())
                .filter(worker -> worker.state() == WorkerInfo.State.ACTIVE)
                .toList();
    }

    /** The planner promises to separate the replicas only if there is a zone for each. */
    private static boolean isMisplaced(List<WorkerInfo> active, WorkerSet voters) {
        List<WorkerInfo> used = active.stream()
                .filter(worker -> voters.contains(worker.number()))
                .toList();
        boolean sharesAZone = countZones(active) >= voters.size() && countZones(used) < voters.size();
        return sharesAZone || active.size() >= voters.size() && used.size() < voters.size();
    }

    private static long countZones(List<WorkerInfo> workers) {
        return workers.stream().map(WorkerInfo::zone).distinct().count();
    }

    private Optional<String> problemWith(ClusterMap map, int partition) {
        PartitionConfig config = map.config(partition);
        List<WorkerInfo> active = activeWorkers(map);
        long voters = config.voters().stream()
                .filter(number -> cluster.worker(number).isPresent())
                .count();
        if (config.isJoint() || voters < Math.min(map.replicationFactor(), active.size())) {
            return Optional.of("is moving or under-replicated");
        }
        if (partition == ClusterMap.MAP_PARTITION) {
            return Optional.empty();
        }
        if (isMisplaced(active, config.voters())) {
            return Optional.of("stays on a drained worker, or in too few zones");
        }
        OptionalInt preferred = OptionalInt.of(map.assignment(partition).preferredLeader());
        // A worker avoids leading for up to a day after it has found damage.
        boolean isLedWell = cluster.counters().damagedRows > 0
                || cluster.nodes()
                        .get(0)
                        .process()
                        .node()
                        .view()
                        .leader(partition)
                        .equals(preferred);
        return isLedWell ? Optional.empty() : Optional.of("is not led by its preferred leader");
    }

    Optional<String> differingReplicas() {
        return differingReplicas(row -> true);
    }

    Optional<String> differingReplicas(Predicate<Row> isCompared) {
        List<WorkerRows> workers = cluster.workers().stream().map(SimNode::rows).toList();
        ClusterMap map = cluster.map();
        return IntStream.range(0, map.partitions().size())
                .mapToObj(partition -> WorkerRows.findDifference(partition, map.config(partition), workers, isCompared))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
