package io.trivet.worker.role;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.Impairments;
import io.trivet.worker.store.PostgresStore;
import io.trivet.worker.store.WorkerDatabase;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Holds the status of a worker's lanes and the lineages of other workers, for heartbeats, health checks and metrics. It
 * is updated on the main event loop.
 */
public final class WorkerState {
    private static final String LEAVING = "the worker is shutting down";

    private final WorkerDatabase.StartState start;
    private final Supplier<Optional<String>> serverProblem;
    private final CommitCounter commitCounter;
    private final Map<UUID, DatabaseLineage> seenLineages;
    private final List<LaneStatus> laneStatuses;
    private volatile WorkerDatabase.Size size = new WorkerDatabase.Size(0, 0, 0);
    private volatile boolean leaving;

    /** @param serverProblem explains a failed store better than a lane can, if the worker runs PostgreSQL itself */
    public WorkerState(WorkerDatabase.StartState start, Supplier<Optional<String>> serverProblem) {
        this.serverProblem = serverProblem;
        this.start = start;
        this.commitCounter = new CommitCounter(start.lineage(), start.laneCommits());
        this.seenLineages = new ConcurrentHashMap<>(start.seenLineages());
        this.laneStatuses = new CopyOnWriteArrayList<>(
                Collections.nCopies(start.laneCommits().size(), LaneStatus.NOT_STARTED));
    }

    Optional<ClusterMap> savedMap() {
        return start.map();
    }

    UUID identity() {
        return start.lineage().identity();
    }

    /** Identifies this run of the worker. */
    long session() {
        return start.lineage().nonce();
    }

    CommitCounter commitCounter() {
        return commitCounter;
    }

    /** Ignores reports about this worker's own database. Any event loop may call this. */
    void recordLineage(DatabaseLineage lineage) {
        if (!lineage.identity().equals(identity())) {
            seenLineages.merge(lineage.identity(), lineage, DatabaseLineage::merge);
        }
    }

    /** Tells whether a later process has started on this database or on a copy. Only one of the two may serve. */
    boolean isSupersededBy(DatabaseLineage lineage) {
        return lineage.identity().equals(identity())
                && lineage.incarnation() > start.lineage().incarnation();
    }

    Optional<DatabaseLineage> seenLineage(UUID identity) {
        return Optional.ofNullable(seenLineages.get(identity));
    }

    Collection<DatabaseLineage> seenLineages() {
        return List.copyOf(seenLineages.values());
    }

    void updateLane(int lane, LaneStatus status) {
        laneStatuses.set(lane, status);
        status.seenLineages().values().forEach(this::recordLineage);
    }

    public void setSize(WorkerDatabase.Size value) {
        size = value;
    }

    /** Other workers do not transfer leaderships to a worker that is leaving. */
    void setLeaving(boolean value) {
        leaving = value;
    }

    PartitionReport leadershipReport(Impairments impairments, WorkerSet foundSlow) {
        Map<Integer, Ballot> leaderships = new TreeMap<>();
        Map<Integer, Integer> synced = new TreeMap<>();
        laneStatuses.forEach(status -> {
            leaderships.putAll(status.leaderships());
            synced.putAll(status.syncedEpochs());
        });
        return new PartitionReport(
                leaderships, synced, verifiedPartitions(), missedKeys(), impairments, foundSlow, foundBehind());
    }

    // The methods below are safe to call from any thread.

    Set<Integer> ledPartitions() {
        return laneStatuses.stream()
                .flatMap(status -> status.leaderships().keySet().stream())
                .collect(Collectors.toSet());
    }

    WorkerSet foundBehind() {
        return laneStatuses.stream().map(LaneStatus::foundBehind).reduce(WorkerSet.empty(), WorkerSet::union);
    }

    long bufferBytes() {
        return size.bufferBytes();
    }

    int verifiedPartitions() {
        return laneStatuses.stream().mapToInt(LaneStatus::verifiedPartitions).sum();
    }

    long tombstones() {
        return laneStatuses.stream().mapToLong(LaneStatus::tombstones).sum();
    }

    int keysInDoubt() {
        return laneStatuses.stream().mapToInt(LaneStatus::keysInDoubt).sum();
    }

    private int missedKeys() {
        return laneStatuses.stream().mapToInt(LaneStatus::missedKeys).sum();
    }

    Optional<PostgresStore.Stats> storeStats(int lane) {
        return laneStatuses.get(lane).storeStats();
    }

    StoreReport storeReport() {
        LaneStatus worst = laneStatuses.stream()
                .max(Comparator.comparing(LaneStatus::storeStatus))
                .orElseThrow();
        long micros = laneStatuses.stream()
                .flatMap(status -> status.storeStats().stream())
                .mapToLong(PostgresStore.Stats::lastCommitMicros)
                .max()
                .orElse(0);
        return leaving && worst.storeStatus() == Status.HEALTHY
                ? new StoreReport(Status.LEAVING, LEAVING, micros, size.rows(), size.bytes())
                : new StoreReport(
                        worst.storeStatus(),
                        serverProblem.get().orElse(worst.problem()),
                        micros,
                        size.rows(),
                        size.bytes());
    }

    boolean isStoreUsable() {
        return storeReport().status().isUsable();
    }

    Optional<String> problem() {
        return Optional.of(storeReport().reason()).filter(reason -> !reason.isEmpty());
    }

    /**
     * Adds up the commit counts of all lanes for the lineage that this worker announces. A restored backup has a lower
     * total, which is how it is detected. Each lane updates its own count; any thread may read.
     */
    static final class CommitCounter {
        private final DatabaseLineage atStart;
        private final long retiredCommits;
        private final AtomicLongArray laneCommits;

        /** The lineage's total also includes retired lanes, which only earlier runs used. */
        CommitCounter(DatabaseLineage atStart, List<Long> laneCommits) {
            this.atStart = atStart;
            this.laneCommits = new AtomicLongArray(
                    laneCommits.stream().mapToLong(Long::longValue).toArray());
            this.retiredCommits = atStart.commitCount() - sum();
        }

        /** The count must be durable, because other workers will remember it. */
        void update(int lane, long commitCount) {
            laneCommits.set(lane, commitCount);
        }

        DatabaseLineage lineage() {
            return new DatabaseLineage(
                    atStart.identity(), atStart.incarnation(), atStart.nonce(), retiredCommits + sum());
        }

        private long sum() {
            long sum = 0;
            for (int lane = 0; lane < laneCommits.length(); lane++) {
                sum += laneCommits.get(lane);
            }
            return sum;
        }
    }
}
