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

/** A cluster to which things happen at random, and a planner that looks after it. */
final class PlannerRandomWalk {

    private static final int MOST_WORKERS = 40;

    private final Random random;
    private final int zones;
    private Planner.Settings settings;
    private ClusterMap map;
    private ClusterMap told;
    private WorkerSet silent = WorkerSet.empty();
    private WorkerSet down = WorkerSet.empty();
    private WorkerSet lost = WorkerSet.empty();
    private final Map<Integer, Integer> synced = new TreeMap<>();

    PlannerRandomWalk(long seed, ClusterMap map, int zones, int atOnce) {
        this.random = new Random(seed);
        this.map = map;
        this.told = map;
        this.zones = zones;
        this.settings = new Planner.Settings(map.replicationFactor(), atOnce);
    }

    ClusterMap map() {
        return map;
    }

    ClusterHealth situation() {
        WorkerSet up = PlannerFixtures.everybody(map).minus(silent).minus(down);
        return new ClusterHealth(up, down, lost, synced);
    }

    /** The map of somebody who is told differences, each of several steps. */
    ClusterMap told() {
        if (told.version() < map.version()) {
            told = over(ClusterMapDiff.between(told, map)).applyTo(told).orElseThrow();
        }
        return told;
    }

    private static ClusterMapDiff over(ClusterMapDiff difference) {
        return ClusterMapCodec.decodeDiff(ClusterMapCodec.encodeDiff(difference));
    }

    /** Something happens, some of what is being filled is full, and the planner has a few turns. */
    void step() {
        happen();
        for (int turn = random.nextInt(6); turn > 0; turn--) {
            fill(random.nextDouble());
            plan();
        }
    }

    /** Who is silent speaks again, who is down is back or lost for good, and all that is begun comes to its end. */
    void quiet() {
        silent = WorkerSet.empty();
        Optional<WorkerInfo> missing = any(worker -> down.contains(worker.number()));
        while (missing.isPresent() && !hasQuorums()) {
            back(missing.get().number());
            missing = any(worker -> down.contains(worker.number()));
        }
        lost = down;
        do {
            fill(1);
        } while (plan());
    }

    private boolean hasQuorums() {
        PlannerInput outlook = new PlannerInput(map, situation(), settings.replicationFactor());
        return outlook.isAvailable(map.mapVoters())
                && map.partitions().stream().allMatch(each -> outlook.isAvailable(each.config()));
    }

    private boolean plan() {
        ClusterHealth situation = situation();
        Optional<ClusterMap> next = new Planner(settings).nextMap(map, situation);
        next.ifPresent(newer -> {
            new MapTransitionChecker(map, newer, situation, settings).check();
            assertEquals(next, over(ClusterMapDiff.between(map, newer)).applyTo(map));
        });
        map = next.orElse(map);
        return next.isPresent();
    }

    private void fill(double share) {
        synced.clear();
        for (int partition = ClusterMap.MAP_PARTITION;
                partition < map.partitions().size();
                partition++) {
            PartitionConfig config = map.config(partition);
            if (config.isJoint() && random.nextDouble() < share) {
                synced.put(partition, config.epoch());
            }
        }
    }

    private void happen() {
        switch (random.nextInt(10)) {
            case 0, 1 -> any(this::isUp).ifPresent(worker -> silent = silent.with(worker.number()));
            case 2, 3 ->
                any(worker -> silent.contains(worker.number())).ifPresent(worker -> {
                    silent = silent.without(worker.number());
                    down = down.with(worker.number());
                });
            case 4 -> any(worker -> down.contains(worker.number())).ifPresent(w -> lost = lost.with(w.number()));
            case 5, 6 -> any(worker -> !isUp(worker)).ifPresent(worker -> back(worker.number()));
            case 7 -> grow();
            case 8 -> any(this::isUp).ifPresent(worker -> order(new AdminCommand.Drain(worker.number())));
            default ->
                any(worker -> worker.state() == WorkerInfo.State.DRAINING)
                        .ifPresent(worker -> order(
                                random.nextBoolean()
                                        ? new AdminCommand.Undrain(worker.number())
                                        : new AdminCommand.Remove(worker.number())));
        }
        if (random.nextInt(30) == 0) {
            settings = new Planner.Settings(2 + random.nextInt(4), settings.maxConcurrentMoves());
        }
    }

    private void back(int worker) {
        silent = silent.without(worker);
        down = down.without(worker);
        lost = lost.without(worker);
    }

    private void grow() {
        if (map.workers().size() < MOST_WORKERS) {
            map = map.withWorker(PlannerFixtures.worker(map.nextWorkerNumber(), "z" + random.nextInt(zones)));
        }
    }

    private void order(AdminCommand order) {
        try {
            map = AdminCommandPlanner.apply(order, map, situation());
        } catch (AdminCommand.RefusedException refused) {
            // as it should be now and then
        }
    }

    private boolean isUp(WorkerInfo worker) {
        return situation().up().contains(worker.number());
    }

    private Optional<WorkerInfo> any(Predicate<WorkerInfo> accepted) {
        List<WorkerInfo> those = map.workers().stream().filter(accepted).toList();
        return those.isEmpty() ? Optional.empty() : Optional.of(those.get(random.nextInt(those.size())));
    }
}
