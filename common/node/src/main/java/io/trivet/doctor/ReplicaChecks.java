package io.trivet.doctor;

import static io.trivet.api.impl.Plurals.count;
import static io.trivet.doctor.CheckResult.Status.PROBLEM;
import static io.trivet.doctor.CheckResult.Status.WARNING;
import static io.trivet.doctor.CheckResult.list;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.doctor.CheckResult.Finding;
import io.trivet.http.backend.NodeStatus;
import io.trivet.transport.message.NodeFacts.Postgres;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Checks that each partition has all its replicas, and that these cannot fail together. */
record ReplicaChecks(Examination found) {
    private static final int FAULT_TOLERANT_REPLICAS = 3;
    private static final String NO_MAP = "The cluster map is missing.";

    CheckResult partitions() {
        if (found.partitions().isEmpty()) {
            Finding noMap = new Finding(
                    PROBLEM,
                    found.self() + " has not joined a cluster.",
                    "It cannot serve clients. A new cluster starts once a controller and all map voters are up.",
                    "Read its log. A worker first needs its database. Then check SEED_NODES, and the controller's"
                            + " MAP_VOTERS.");
            return CheckResult.of("partitions", "", List.of(noMap));
        }
        ClusterMap map = found.partitions().get().map();
        List<Finding> findings = new ArrayList<>();
        PartitionHealth health = withFailingWorkers(found.partitions().get());
        unavailable(health).ifPresent(findings::add);
        underReplicated(health).ifPresent(findings::add);
        tooFewWorkers(map).ifPresent(findings::add);
        if (map.replicationFactor() < FAULT_TOLERANT_REPLICAS) {
            findings.add(new Finding(
                    WARNING,
                    "Each partition has only " + count(map.replicationFactor(), "replica") + ".",
                    "The failure of any worker makes its partitions unavailable.",
                    "For production, use at least three workers and REPLICAS=3."));
        }
        return CheckResult.of(
                "partitions",
                "All " + map.partitions().size() + " partitions have " + count(map.replicationFactor(), "replica")
                        + ".",
                findings);
    }

    /** Whether all partitions and the cluster map are known to have a quorum. */
    boolean hasQuorum() {
        return found.partitions()
                .filter(known -> unavailable(withFailingWorkers(known)).isEmpty())
                .isPresent();
    }

    /** Does not wait for {@code DOWN_AFTER}, so that this check agrees with the checks of nodes and databases. */
    private PartitionHealth withFailingWorkers(PartitionHealth known) {
        return new PartitionHealth(known.map(), known.down().union(failingWorkers()), known.exhausted());
    }

    private WorkerSet failingWorkers() {
        return WorkerSet.of(found.workers().stream()
                .filter(worker -> !found.hasAnswered(worker)
                        || found.databaseFailure(worker).isPresent())
                .flatMapToInt(worker -> worker.node().number().stream())
                .toArray());
    }

    private Optional<Finding> unavailable(PartitionHealth health) {
        long partitions = health.unavailable().count();
        boolean mapToo = health.isUnavailable(ClusterMap.MAP_PARTITION);
        if (partitions == 0 && !mapToo) {
            return Optional.empty();
        }
        String down = downWorkers(health);
        return Optional.of(new Finding(
                PROBLEM,
                "A quorum is missing for " + share(health.map(), partitions) + (mapToo ? " and the cluster map." : "."),
                "Keys without a quorum cannot be read or written, and a cluster map without a quorum cannot change.",
                down.isEmpty()
                        ? "All workers answer. Wait until they have started, and read their logs."
                        : "Bring back " + down + " with the original databases. If they are lost for good, use"
                                + " \"trivet recover\" as docs/how-to/recover.md describes."));
    }

    private Optional<Finding> underReplicated(PartitionHealth health) {
        long partitions = health.underReplicated()
                .filter(partition -> !health.isUnavailable(partition))
                .count();
        if (partitions == 0) {
            return Optional.empty();
        }
        String down = downWorkers(health);
        return Optional.of(new Finding(
                PROBLEM,
                "Replicas are missing for " + share(health.map(), partitions) + ".",
                "These partitions still serve, but they tolerate fewer further failures.",
                down.isEmpty()
                        ? "If a disk is exhausted, make room on it. Wait until \"trivet status\" shows HEALTHY."
                        : "Bring back " + down + ". If enough other workers are left, the cluster rebuilds the replicas"
                                + " after REPLACE_AFTER, or at once after \"trivet rebalance\"."));
    }

    /** A restarted survivor counts as down while it waits for the others, but nobody must give it up as lost. */
    private String downWorkers(PartitionHealth health) {
        WorkerSet failing = failingWorkers();
        Set<String> working = found.postgres().keySet();
        WorkerSet needed = health.map().workersWithReplicas();
        return list(health.map().workers().stream()
                .filter(worker -> health.down().contains(worker.number()) && needed.contains(worker.number()))
                .filter(worker -> failing.contains(worker.number()) || !working.contains(worker.name()))
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .map(WorkerInfo::name)
                .toList());
    }

    private static Optional<Finding> tooFewWorkers(ClusterMap map) {
        long active = map.workers().stream()
                .filter(worker -> worker.state() == WorkerInfo.State.ACTIVE)
                .count();
        if (active >= map.replicationFactor()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                PROBLEM,
                "The cluster has %s for %d replicas."
                        .formatted(count(active, "active worker"), map.replicationFactor()),
                "Each replica of a partition needs its own worker, so some replicas have nowhere to go.",
                "Add " + count(map.replicationFactor() - active, "worker") + ", or undrain a drained worker."));
    }

    CheckResult zones() {
        if (found.partitions().isEmpty()) {
            return CheckResult.skipped("zones", NO_MAP);
        }
        ClusterMap map = found.partitions().get().map();
        Map<String, List<WorkerInfo>> zones = group(map, worker -> Optional.of(worker.zone()));
        List<Finding> findings = new ArrayList<>();
        map.policy().leaderZones().stream()
                .filter(zone -> !zones.containsKey(zone))
                .forEach(zone -> findings.add(new Finding(
                        WARNING,
                        "LEADER_ZONES names the zone " + zone + ", which has no worker.",
                        "The leaders may be far from your clients.",
                        "Use only these zones in LEADER_ZONES: " + list(List.copyOf(zones.keySet())) + ".")));
        if (zones.keySet().equals(Set.of(NodeStatus.Node.DEFAULT_ZONE))) {
            String unknown = "No worker knows its zone. Set ZONE if some share a machine, a rack or a cloud's zone.";
            return findings.isEmpty() ? CheckResult.skipped("zones", unknown) : CheckResult.of("zones", "", findings);
        }
        if (zones.containsKey(NodeStatus.Node.DEFAULT_ZONE)) {
            findings.add(new Finding(
                    WARNING,
                    "ZONE is not set on " + names(zones.get(NodeStatus.Node.DEFAULT_ZONE)) + ", but on other workers.",
                    "Workers without a zone count as one further zone, wherever they run.",
                    "Set ZONE on these workers, and restart them one at a time."));
        }
        zones.forEach((zone, workers) -> {
            PartitionHealth without = without(map, workers);
            long partitions = without.unavailable().count();
            String holds = "The zone " + zone + " holds a majority of ";
            if (zones.size() == 1) {
                findings.add(zoneRisk("All workers are in the zone " + zone + ".", "all partitions are unavailable"));
            } else if (partitions > 0) {
                findings.add(zoneRisk(
                        holds + "the replicas of " + share(map, partitions) + ".", "these partitions are unavailable"));
            } else if (without.isUnavailable(ClusterMap.MAP_PARTITION)) {
                findings.add(zoneRisk(holds + "the map voters.", "the cluster cannot repair itself"));
            }
        });
        return CheckResult.of("zones", "Any one of the " + zones.size() + " zones may fail.", findings);
    }

    private static Finding zoneRisk(String what, String effect) {
        return new Finding(
                WARNING,
                what,
                "If that zone fails, " + effect + ".",
                "Use at least three zones and three replicas. The cluster then moves the replicas.");
    }

    CheckResult sharedServers() {
        Map<String, Postgres> servers = found.postgres();
        if (found.partitions().isEmpty() || servers.isEmpty()) {
            return CheckResult.skipped("shared-servers", servers.isEmpty() ? PostgresChecks.NO_SERVER : NO_MAP);
        }
        ClusterMap map = found.partitions().get().map();
        WorkerSet answered = WorkerSet.of(found.workers().stream()
                .filter(found::hasAnswered)
                .flatMapToInt(worker -> worker.node().number().stream())
                .toArray());
        Function<WorkerInfo, Optional<String>> serverId = worker -> Optional.ofNullable(servers.get(worker.name()))
                .filter(server -> answered.contains(worker.number()))
                .map(Postgres::serverId);
        return CheckResult.of(
                "shared-servers",
                "No workers share a PostgreSQL server." + PostgresChecks.describeGaps(found),
                group(map, serverId).values().stream()
                        .filter(workers -> workers.size() > 1)
                        .map(workers -> sharedServer(map, workers))
                        .toList());
    }

    private static Finding sharedServer(ClusterMap map, List<WorkerInfo> workers) {
        long partitions = without(map, workers).unavailable().count();
        return new Finding(
                partitions > 0 ? PROBLEM : WARNING,
                "The workers " + names(workers) + " share one PostgreSQL server.",
                partitions > 0
                        ? "That server holds a majority of the replicas of " + share(map, partitions)
                                + ". They are unavailable while it is down, and lose data if its disk fails."
                        : "If that server fails, all these workers fail together.",
                "Add workers that have their own servers. Then drain and remove all but one of these workers."
                        + " Never copy a worker's database to another server.");
    }

    /** Leaves out removed workers, and workers without a key. */
    private static Map<String, List<WorkerInfo>> group(ClusterMap map, Function<WorkerInfo, Optional<String>> key) {
        Map<String, List<WorkerInfo>> groups = new TreeMap<>();
        map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .forEach(worker -> key.apply(worker)
                        .ifPresent(name -> groups.computeIfAbsent(name, first -> new ArrayList<>())
                                .add(worker)));
        return groups;
    }

    /** Returns the health of the partitions if all these workers fail. */
    private static PartitionHealth without(ClusterMap map, List<WorkerInfo> workers) {
        return new PartitionHealth(
                map, WorkerSet.of(workers.stream().mapToInt(WorkerInfo::number).toArray()), WorkerSet.empty());
    }

    private static String share(ClusterMap map, long partitions) {
        return partitions + " of " + count(map.partitions().size(), "partition");
    }

    private static String names(List<WorkerInfo> workers) {
        return list(workers.stream().map(WorkerInfo::name).toList());
    }
}
