package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds planner inputs from a short notation. Worker 0 is A, worker 1 is B, and so on. {@code 5:ABC} is a config in
 * epoch 5, and {@code 6:ABC>ABD} is a replica change.
 */
final class PlannerFixtures {

    static final UUID CLUSTER = new UUID(4, 4);

    private PlannerFixtures() {}

    /** A dash stands for the empty set. */
    static WorkerSet set(String letters) {
        return WorkerSet.of(letters.chars()
                .filter(Character::isLetter)
                .map(letter -> letter - 'A')
                .toArray());
    }

    static String text(WorkerSet workers) {
        return workers.stream().mapToObj(worker -> "" + (char) ('A' + worker)).collect(Collectors.joining());
    }

    static PartitionConfig config(String text) {
        String[] parts = text.split("[:>]");
        WorkerSet next = parts.length > 2 ? set(parts[2]) : WorkerSet.empty();
        return new PartitionConfig(Integer.parseInt(parts[0]), set(parts[1]), next);
    }

    static String text(PartitionConfig config) {
        return config.epoch() + ":" + text(config.voters()) + (config.isJoint() ? ">" + text(config.nextVoters()) : "");
    }

    static WorkerInfo worker(int number, String zone) {
        String host = "host" + number + ":7000";
        return new WorkerInfo(number, new UUID(7, number), "w" + number, 1, 1, WorkerInfo.State.ACTIVE, host, zone);
    }

    /** Builds a map with one zone, in which each partition prefers its first voter as leader. */
    static ClusterMap map(int workers, String mapVoters, String... configs) {
        return map(workers, worker -> "z", mapVoters, configs);
    }

    static ClusterMap map(int workers, IntFunction<String> zone, String mapVoters, String... configs) {
        List<WorkerInfo> known = IntStream.range(0, workers)
                .mapToObj(number -> worker(number, zone.apply(number)))
                .toList();
        List<ClusterMap.Assignment> partitions = List.of(configs).stream()
                .map(PlannerFixtures::config)
                .map(config -> new ClusterMap.Assignment(config, config.voters().get(0)))
                .toList();
        return ClusterMap.initial(CLUSTER, 3, known, partitions, config(mapVoters));
    }

    /** Builds a map that is already at its target placement. */
    static ClusterMap placed(int workers, int zones, int partitions, int replicas) {
        List<WorkerInfo> known = IntStream.range(0, workers)
                .mapToObj(number -> worker(number, "z" + number % zones))
                .toList();
        List<ClusterMap.Assignment> assignments = Placement.initial(partitions, candidates(known), replicas).stream()
                .map(place ->
                        new ClusterMap.Assignment(PartitionConfig.of(0, place.workers()), place.preferredLeader()))
                .toList();
        WorkerSet mapVoters =
                WorkerSet.of(IntStream.range(0, Math.min(3, workers)).toArray());
        return ClusterMap.initial(CLUSTER, replicas, known, assignments, PartitionConfig.of(0, mapVoters));
    }

    static List<Placement.Candidate> candidates(List<WorkerInfo> workers) {
        return workers.stream()
                .filter(worker -> worker.state() == WorkerInfo.State.ACTIVE)
                .map(worker -> new Placement.Candidate(worker.number(), worker.zone()))
                .toList();
    }

    static ClusterMap with(ClusterMap map, WorkerInfo.State state, WorkerSet workers) {
        ClusterMap changed = map;
        for (int worker : workers.toArray()) {
            changed = changed.withWorker(changed.worker(worker).orElseThrow().withState(state));
        }
        return changed;
    }

    static WorkerSet allWorkers(ClusterMap map) {
        return WorkerSet.of(map.workers().stream().mapToInt(WorkerInfo::number).toArray());
    }

    static ClusterHealth allUp(ClusterMap map) {
        return new ClusterHealth(allWorkers(map), WorkerSet.empty(), WorkerSet.empty(), Map.of());
    }

    /** Reports the given workers as lost and all others as up. */
    static ClusterHealth lost(ClusterMap map, String letters) {
        WorkerSet lost = set(letters);
        return new ClusterHealth(allWorkers(map).minus(lost), lost, lost, Map.of());
    }

    /** Reports every replica change as synced if its joining replicas are up. */
    static ClusterHealth synced(ClusterMap map, ClusterHealth health) {
        Map<Integer, Integer> synced = new TreeMap<>();
        for (int partition = ClusterMap.MAP_PARTITION;
                partition < map.partitions().size();
                partition++) {
            PartitionConfig config = map.config(partition);
            if (config.isJoint() && health.up().containsAll(config.joiningReplicas())) {
                synced.put(partition, config.epoch());
            }
        }
        return new ClusterHealth(health.up(), health.down(), health.lost(), synced, health.shortOfDisk());
    }

    /** Runs the planner until it has nothing left to do. Joining replicas sync instantly. */
    static ClusterMap settled(Planner planner, ClusterMap map, ClusterHealth health) {
        ClusterMap current = map;
        for (int step = 0; step < 20_000; step++) {
            Optional<ClusterMap> next = planner.nextMap(current, synced(current, health));
            if (next.isEmpty()) {
                return current;
            }
            current = next.get();
        }
        throw new AssertionError(
                "the planner has not finished after 20000 steps; " + progress(planner, current, health));
    }

    static RebalanceProgress progress(Planner planner, ClusterMap map, ClusterHealth health) {
        return planner.progress(
                new PartitionHealth(map, health.down().union(health.lost()), WorkerSet.empty()), health);
    }
}
