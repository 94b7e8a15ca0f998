package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.planning.ClusterHealth;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Which workers of the map are there, as this process has heard. To be there a worker has to serve from its own
 * database: one that only says that its PostgreSQL is away holds no copy that anybody can read.
 */
public final class WorkerAvailability {
    private static final long TICK_MILLIS = 500;

    private final NodeList roster;
    private final Scheduler timing;
    private final FailureDetector detector;
    private final long replaceAfterMillis;
    private final Map<UUID, Long> lastServingAt = new HashMap<>();
    private final Map<UUID, Long> inMapSince = new HashMap<>();
    private final Map<UUID, Long> downSince = new HashMap<>();

    public WorkerAvailability(NodeList roster, Scheduler timing, FailureDetectionSettings settings) {
        this.roster = roster;
        this.timing = timing;
        this.detector =
                new FailureDetector(settings.suspectAfterMillis(), settings.downAfterMillis(), timing.nowMillis());
        this.replaceAfterMillis = settings.replaceAfterMillis();
    }

    /** Looks again and again from now on: whoever is asked only now and then would take its own sleep for silence. */
    public void start(ClusterMapTracker maps) {
        timing.schedule(TICK_MILLIS, () -> start(maps));
        detector.tick(timing.nowMillis());
        maps.newest().ifPresent(this::update);
    }

    private void update(ClusterMap map) {
        long now = timing.nowMillis();
        for (NodeInfo peer : roster.snapshot().nodes()) {
            if (isServing(peer)) {
                lastServingAt.merge(identity(peer).orElseThrow(), peer.lastSeenMillis(), Math::max);
            }
        }
        lastServingAt.keySet().removeIf(identity -> map.worker(identity).isEmpty());
        downSince.keySet().removeIf(identity -> map.worker(identity).isEmpty());
        inMapSince.keySet().removeIf(identity -> map.worker(identity).isEmpty());
        for (WorkerInfo worker : map.workers()) {
            inMapSince.putIfAbsent(worker.identity(), now);
            if (health(worker, now) == NodeHealth.DOWN && !isStarting(worker, now)) {
                downSince.putIfAbsent(worker.identity(), now);
            } else {
                downSince.remove(worker.identity());
            }
        }
    }

    /** A worker can serve only after the map names it. Without this time its partitions would move away at once. */
    private boolean isStarting(WorkerInfo worker, long now) {
        Optional<UUID> identity = Optional.of(worker.identity());
        return detector.health(now - inMapSince.get(worker.identity()), now) != NodeHealth.DOWN
                && roster.liveNodes().stream().anyMatch(peer -> identity(peer).equals(identity));
    }

    private static boolean isServing(NodeInfo peer) {
        return peer.role() == Role.WORKER
                && peer.heartbeat().node().number().isPresent()
                && peer.heartbeat().store().status() == Status.HEALTHY
                && identity(peer).isPresent();
    }

    private static Optional<UUID> identity(NodeInfo peer) {
        return peer.heartbeat().lineage().map(DatabaseLineage::identity);
    }

    private NodeHealth health(WorkerInfo worker, long now) {
        long silenceMillis = Optional.ofNullable(lastServingAt.get(worker.identity()))
                .map(at -> now - at)
                .orElse(FailureDetector.NEVER_HEARD);
        return detector.health(silenceMillis, now);
    }

    /** How this node, whatever it is, does by how long it has been silent. */
    public NodeHealth health(long silenceMillis) {
        return detector.health(silenceMillis, timing.nowMillis());
    }

    /** Whoever is down now counts as lost, however short its absence. */
    public void markDownWorkersLost() {
        downSince.replaceAll((identity, since) -> since - replaceAfterMillis);
    }

    /** What a planner has to know beside the map. */
    public ClusterHealth clusterHealth(ClusterMap map) {
        update(map);
        long now = timing.nowMillis();
        WorkerSet up = detector.isReliable(now) ? workersMatching(map, worker -> isUp(worker, now)) : WorkerSet.empty();
        WorkerSet down = workersMatching(map, worker -> downSince.containsKey(worker.identity()));
        WorkerSet lost = workersMatching(
                map, worker -> down.contains(worker.number()) && isLost(worker, map.workers(), up, now));
        return new ClusterHealth(up, down, lost, synced());
    }

    private boolean isUp(WorkerInfo worker, long now) {
        return lastServingAt.containsKey(worker.identity()) && health(worker, now) == NodeHealth.UP;
    }

    private static WorkerSet workersMatching(ClusterMap map, Predicate<WorkerInfo> condition) {
        return WorkerSet.of(map.workers().stream()
                .filter(condition)
                .mapToInt(WorkerInfo::number)
                .toArray());
    }

    /** Its time is over, or a worker of its name has come with another database. */
    private boolean isLost(WorkerInfo worker, List<WorkerInfo> all, WorkerSet up, long now) {
        boolean replaced = all.stream()
                .anyMatch(other -> other.number() > worker.number()
                        && other.name().equals(worker.name())
                        && up.contains(other.number()));
        return replaced || now - downSince.get(worker.identity()) >= replaceAfterMillis;
    }

    private Map<Integer, Integer> synced() {
        Map<Integer, Integer> synced = new HashMap<>();
        roster.liveNodes()
                .forEach(peer -> peer.heartbeat()
                        .partitions()
                        .syncedEpochs()
                        .forEach((partition, epoch) -> synced.merge(partition, epoch, Math::max)));
        return synced;
    }
}
