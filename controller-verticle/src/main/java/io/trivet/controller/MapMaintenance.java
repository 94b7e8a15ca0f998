package io.trivet.controller;

import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.MapChange;
import io.trivet.cluster.Worker;
import io.trivet.cluster.WorkerSet;
import io.trivet.cluster.plan.Order;
import io.trivet.cluster.plan.Orders;
import io.trivet.cluster.plan.PlanSettings;
import io.trivet.cluster.plan.Planner;
import io.trivet.cluster.plan.Situation;
import io.trivet.membership.WorkerAvailability;
import io.trivet.node.cluster.Peer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the keeper of the map does unasked, one thing after the other: takes in who is new, writes down where workers
 * are and how far their databases have lived, retires who was replaced, and plans.
 */
final class MapMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(MapMaintenance.class);

    private final WorkerDiscovery discovery;
    private final WorkerAvailability attendance;
    private final Planner planner;
    /** Those of whom it was told. */
    private final Set<UUID> loggedNameClashes = new HashSet<>();

    private int votersSyncedEpoch = -1;
    private Optional<Idle> idle = Optional.empty();

    MapMaintenance(WorkerDiscovery discovery, WorkerAvailability attendance, PlanSettings settings) {
        this.discovery = discovery;
        this.attendance = attendance;
        this.planner = new Planner(settings);
    }

    /** Where there was nothing to do there is nothing, until the map or the situation is another. */
    private record Idle(long version, Situation clusterHealth) {}

    /** Every elector to come has the map, in this epoch. */
    void mapVotersSynced(int epoch) {
        votersSyncedEpoch = epoch;
    }

    /** Whoever is down now is waited for no longer. */
    void markDownWorkersLost() {
        attendance.markDownWorkersLost();
    }

    Situation clusterHealth(ClusterMap map) {
        Situation reported = attendance.clusterHealth(map);
        Map<Integer, Integer> synced = new TreeMap<>(reported.synced());
        synced.put(ClusterMap.MAP_PARTITION, votersSyncedEpoch);
        return new Situation(reported.up(), reported.down(), reported.lost(), synced);
    }

    /** The next map, if anything is to be changed now. */
    Optional<ClusterMap> next(ClusterMap map) {
        Situation situation = clusterHealth(map);
        return addNewWorkers(map)
                .or(() -> updateRestartedWorkers(map))
                .or(() -> removeReplacedWorkers(map, situation))
                .or(() -> plan(map, situation));
    }

    private Optional<ClusterMap> plan(ClusterMap map, Situation situation) {
        Idle now = new Idle(map.version(), situation);
        if (idle.equals(Optional.of(now))) {
            return Optional.empty();
        }
        Optional<ClusterMap> next = continueRecovery(map, situation).or(() -> planner.next(map, situation));
        idle = next.isPresent() ? Optional.empty() : Optional.of(now);
        return next;
    }

    /** An order to recover waits for survivors that are silent, and is carried out for them when they are heard. */
    private static Optional<ClusterMap> continueRecovery(ClusterMap map, Situation situation) {
        ClusterMap next = Orders.carryOut(new Order.Recover(WorkerSet.empty()), map, situation);
        return next == map ? Optional.empty() : Optional.of(next);
    }

    // ---------------------------------------------------------------- workers

    /** Workers that are not in the map. One that has heard of it already waits for its number. */
    private Optional<ClusterMap> addNewWorkers(ClusterMap map) {
        List<WorkerDiscovery.DiscoveredWorker> candidates = discovery.workers().stream()
                .filter(peer -> peer.heartbeat()
                        .cluster()
                        .filter(cluster -> !cluster.equals(map.clusterId()))
                        .isEmpty())
                .map(WorkerDiscovery::describe)
                .toList();
        MapChange change = map.next();
        int number = map.nextNumber();
        Set<UUID> known = new HashSet<>();
        map.workers().forEach(worker -> known.add(worker.identity()));
        Set<String> names = namesInUse(map);
        for (WorkerDiscovery.DiscoveredWorker candidate : candidates) {
            // Two processes over copies of one database are one worker; which of them, others decide.
            if (known.add(candidate.identity())) {
                if (names.add(candidate.name())) {
                    change.worker(FirstMap.worker(number++, candidate));
                } else if (loggedNameClashes.add(candidate.identity())) {
                    LOG.warn(
                            "{} at {} is not taken in: there is another worker of that name. Give it a NAME of its own,"
                                    + " or end the other one.",
                            candidate.name(),
                            candidate.address());
                }
            }
        }
        return number > map.nextNumber() ? Optional.of(change.build()) : Optional.empty();
    }

    /** Who has the name of one that is gone takes its place; of one that is there he would drive it out. */
    private Set<String> namesInUse(ClusterMap map) {
        return discovery.workersInMapExcept(map.removed(), map).stream()
                .map(Peer::name)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** A worker that was started anew, perhaps elsewhere. Of a beat alone no map is made: it changes all the time. */
    private Optional<ClusterMap> updateRestartedWorkers(ClusterMap map) {
        MapChange change = map.next();
        boolean changed = false;
        for (WorkerDiscovery.DiscoveredWorker reported : discovery.servingWorkers()) {
            Optional<Worker> known = map.worker(reported.identity()).filter(worker -> differs(worker, reported));
            if (known.isPresent()) {
                Worker seen = known.get().seen(reported.incarnation(), reported.beat());
                change.worker(new Worker(
                        seen.number(),
                        seen.identity(),
                        reported.name(),
                        seen.incarnation(),
                        seen.beat(),
                        seen.state(),
                        reported.address(),
                        reported.zone()));
                changed = true;
            }
        }
        return changed ? Optional.of(change.build()) : Optional.empty();
    }

    private static boolean differs(Worker known, WorkerDiscovery.DiscoveredWorker reported) {
        return reported.incarnation() > known.incarnation()
                || reported.incarnation() == known.incarnation()
                        && !(reported.name().equals(known.name())
                                && reported.address().equals(known.address())
                                && reported.zone().equals(known.zone()));
    }

    /** Whose disk was lost has come back as another worker of its name: what remains of the former is a number. */
    private Optional<ClusterMap> removeReplacedWorkers(ClusterMap map, Situation situation) {
        List<Worker> replaced = map.workers().stream()
                .filter(worker -> worker.state() != Worker.State.REMOVED
                        && situation.lost().contains(worker.number()))
                .filter(worker -> isReplaced(worker, map) && map.holdsNothing(worker.number()))
                .toList();
        if (replaced.isEmpty()) {
            return Optional.empty();
        }
        MapChange change = map.next();
        replaced.forEach(worker -> change.worker(worker.withState(Worker.State.REMOVED)));
        return Optional.of(change.build());
    }

    private static boolean isReplaced(Worker worker, ClusterMap map) {
        return map.workers().stream()
                .anyMatch(other ->
                        other.number() > worker.number() && other.name().equals(worker.name()));
    }
}
