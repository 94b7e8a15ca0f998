package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.ClusterMapDiff;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Runs the planner on a cluster with random failures and admin commands. */
final class PlannerRandomWalk {

    private static final int MAX_WORKERS = 40;

    private final Random random;
    private final int zones;
    private Planner.Settings settings;
    private ClusterMap map;
    private ClusterMap mapFromDiffs;
    private WorkerSet suspect = WorkerSet.empty();
    private WorkerSet down = WorkerSet.empty();
    private WorkerSet lost = WorkerSet.empty();
    private final Map<Integer, Integer> synced = new TreeMap<>();

    PlannerRandomWalk(long seed, ClusterMap map, int zones, int maxMoves) {
        this.random = new Random(seed);
        this.map = map;
        this.mapFromDiffs = map;
        this.zones = zones;
        this.settings = new Planner.Settings(map.replicationFactor(), maxMoves);
    }

    ClusterMap map() {
        return map;
    }

    ClusterHealth health() {
        WorkerSet up = PlannerFixtures.allWorkers(map).minus(suspect).minus(down);
        return new ClusterHealth(up, down, lost, synced);
    }

    /** Returns the map of a node that receives only diffs, each spanning several versions. */
    ClusterMap mapFromDiffs() {
        if (mapFromDiffs.version() < map.version()) {
            mapFromDiffs = roundTrip(ClusterMapDiff.between(mapFromDiffs, map))
                    .applyTo(mapFromDiffs)
                    .orElseThrow();
        }
        return mapFromDiffs;
    }

    private static ClusterMapDiff roundTrip(ClusterMapDiff difference) {
        return ClusterMapCodec.decodeDiff(ClusterMapCodec.encodeDiff(difference));
    }

    /** Applies one random event, then runs the planner a few times while some joining replicas sync. */
    void step() {
        applyRandomEvent();
        for (int turn = random.nextInt(6); turn > 0; turn--) {
            sync(random.nextDouble());
            plan();
        }
    }

    /** Ends all failures and lets the planner finish. Each worker that is down either returns or is lost. */
    void settle() {
        suspect = WorkerSet.empty();
        Optional<WorkerInfo> missing = any(worker -> down.contains(worker.number()));
        while (missing.isPresent() && !hasQuorums()) {
            restart(missing.get().number());
            missing = any(worker -> down.contains(worker.number()));
        }
        lost = down;
        do {
            sync(1);
        } while (plan());
    }

    private boolean hasQuorums() {
        PlannerInput input = new PlannerInput(map, health(), settings.policy());
        return input.isAvailable(map.mapVoters())
                && map.partitions().stream().allMatch(each -> input.isAvailable(each.config()));
    }

    private boolean plan() {
        ClusterHealth health = health();
        Optional<ClusterMap> next = new Planner(settings).nextMap(map, health);
        next.ifPresent(newer -> {
            new MapTransitionChecker(map, newer, health, settings).check();
            assertEquals(next, roundTrip(ClusterMapDiff.between(map, newer)).applyTo(map));
        });
        map = next.orElse(map);
        return next.isPresent();
    }

    private void sync(double probability) {
        synced.clear();
        for (int partition = ClusterMap.MAP_PARTITION;
                partition < map.partitions().size();
                partition++) {
            PartitionConfig config = map.config(partition);
            if (config.isJoint() && random.nextDouble() < probability) {
                synced.put(partition, config.epoch());
            }
        }
    }

    private void applyRandomEvent() {
        switch (random.nextInt(10)) {
            case 0, 1 -> any(this::isUp).ifPresent(worker -> suspect = suspect.with(worker.number()));
            case 2, 3 ->
                any(worker -> suspect.contains(worker.number())).ifPresent(worker -> {
                    suspect = suspect.without(worker.number());
                    down = down.with(worker.number());
                });
            case 4 -> any(worker -> down.contains(worker.number())).ifPresent(w -> lost = lost.with(w.number()));
            case 5, 6 -> any(worker -> !isUp(worker)).ifPresent(worker -> restart(worker.number()));
            case 7 -> grow();
            case 8 -> any(this::isUp).ifPresent(worker -> execute(new AdminCommand.Drain(worker.number())));
            default ->
                any(worker -> worker.state() == WorkerInfo.State.DRAINING)
                        .ifPresent(worker -> execute(
                                random.nextBoolean()
                                        ? new AdminCommand.Undrain(worker.number())
                                        : new AdminCommand.Remove(worker.number())));
        }
        if (random.nextInt(30) == 0) {
            settings = new Planner.Settings(2 + random.nextInt(4), settings.maxConcurrentMoves());
        }
    }

    private void restart(int worker) {
        suspect = suspect.without(worker);
        down = down.without(worker);
        lost = lost.without(worker);
    }

    private void grow() {
        if (map.workers().size() < MAX_WORKERS) {
            map = map.withWorker(PlannerFixtures.worker(map.nextWorkerNumber(), "z" + random.nextInt(zones)));
        }
    }

    private void execute(AdminCommand command) {
        try {
            map = AdminCommandPlanner.apply(command, map, health());
        } catch (AdminCommand.RefusedException refused) {
            // Some random commands are expected to be refused.
        }
    }

    private boolean isUp(WorkerInfo worker) {
        return health().up().contains(worker.number());
    }

    private Optional<WorkerInfo> any(Predicate<WorkerInfo> accepted) {
        List<WorkerInfo> matching = map.workers().stream().filter(accepted).toList();
        return matching.isEmpty() ? Optional.empty() : Optional.of(matching.get(random.nextInt(matching.size())));
    }
}
