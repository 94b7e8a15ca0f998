package io.trivet.controller;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.planning.AdminCommandPlanner;
import io.trivet.core.planning.ClusterHealth;
import io.trivet.core.planning.Planner;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.WorkerAvailability;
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

    MapMaintenance(WorkerDiscovery discovery, WorkerAvailability attendance, Planner.Settings settings) {
        this.discovery = discovery;
        this.attendance = attendance;
        this.planner = new Planner(settings);
    }

    /** Where there was nothing to do there is nothing, until the map or the situation is another. */
    private record Idle(long version, ClusterHealth clusterHealth) {}

    /** Every elector to come has the map, in this epoch. */
    void mapVotersSynced(int epoch) {
        votersSyncedEpoch = epoch;
    }

    /** Whoever is down now is waited for no longer. */
    void markDownWorkersLost() {
        attendance.markDownWorkersLost();
    }

    ClusterHealth clusterHealth(ClusterMap map) {
        ClusterHealth reported = attendance.clusterHealth(map);
        Map<Integer, Integer> synced = new TreeMap<>(reported.syncedEpochs());
        synced.put(ClusterMap.MAP_PARTITION, votersSyncedEpoch);
        return new ClusterHealth(reported.up(), reported.down(), reported.lost(), synced);
    }

    /** The next map, if anything is to be changed now. */
    Optional<ClusterMap> next(ClusterMap map) {
        ClusterHealth situation = clusterHealth(map);
        return addNewWorkers(map)
                .or(() -> updateRestartedWorkers(map))
                .or(() -> removeReplacedWorkers(map, situation))
                .or(() -> plan(map, situation));
    }

    private Optional<ClusterMap> plan(ClusterMap map, ClusterHealth situation) {
        Idle now = new Idle(map.version(), situation);
        if (idle.equals(Optional.of(now))) {
            return Optional.empty();
        }
        Optional<ClusterMap> next = continueRecovery(map, situation).or(() -> planner.nextMap(map, situation));
        idle = next.isPresent() ? Optional.empty() : Optional.of(now);
        return next;
    }

    /** An order to recover waits for survivors that are silent, and is carried out for them when they are heard. */
    private static Optional<ClusterMap> continueRecovery(ClusterMap map, ClusterHealth situation) {
        ClusterMap next = AdminCommandPlanner.apply(new AdminCommand.Recover(WorkerSet.empty()), map, situation);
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
        ClusterMapBuilder change = map.nextVersion();
        int number = map.nextWorkerNumber();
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
        return number > map.nextWorkerNumber() ? Optional.of(change.build()) : Optional.empty();
    }

    /** Who has the name of one that is gone takes its place; of one that is there he would drive it out. */
    private Set<String> namesInUse(ClusterMap map) {
        return discovery.workersInMapExcept(map.removedWorkers(), map).stream()
                .map(NodeInfo::name)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** A worker that was started anew, perhaps elsewhere. Of a beat alone no map is made: it changes all the time. */
    private Optional<ClusterMap> updateRestartedWorkers(ClusterMap map) {
        ClusterMapBuilder change = map.nextVersion();
        boolean changed = false;
        for (WorkerDiscovery.DiscoveredWorker reported : discovery.servingWorkers()) {
            Optional<WorkerInfo> known = map.worker(reported.identity()).filter(worker -> differs(worker, reported));
            if (known.isPresent()) {
                WorkerInfo seen = known.get().withLineage(reported.incarnation(), reported.beat());
                change.worker(new WorkerInfo(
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

    private static boolean differs(WorkerInfo known, WorkerDiscovery.DiscoveredWorker reported) {
        return reported.incarnation() > known.incarnation()
                || reported.incarnation() == known.incarnation()
                        && !(reported.name().equals(known.name())
                                && reported.address().equals(known.address())
                                && reported.zone().equals(known.zone()));
    }

    /** Whose disk was lost has come back as another worker of its name: what remains of the former is a number. */
    private Optional<ClusterMap> removeReplacedWorkers(ClusterMap map, ClusterHealth situation) {
        List<WorkerInfo> replaced = map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED
                        && situation.lost().contains(worker.number()))
                .filter(worker -> isReplaced(worker, map) && map.holdsNothing(worker.number()))
                .toList();
        if (replaced.isEmpty()) {
            return Optional.empty();
        }
        ClusterMapBuilder change = map.nextVersion();
        replaced.forEach(worker -> change.worker(worker.withState(WorkerInfo.State.REMOVED)));
        return Optional.of(change.build());
    }

    private static boolean isReplaced(WorkerInfo worker, ClusterMap map) {
        return map.workers().stream()
                .anyMatch(other ->
                        other.number() > worker.number() && other.name().equals(worker.name()));
    }
}
