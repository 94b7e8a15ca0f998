package io.trivet.worker;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.worker.store.PostgresStore;
import io.trivet.worker.store.WorkerDatabase;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;

/** What a worker's process knows of itself and has seen of others, put together on its main event loop. */
final class WorkerState {
    private static final String LEAVING = "this worker is about to end, and leads nothing any more";

    private final WorkerDatabase.StartState start;
    private final CommitCounter commitCounter;
    private final Map<UUID, DatabaseLineage> seenLineages;
    private final List<LaneStatus> laneStatuses;
    private volatile WorkerDatabase.Size size = new WorkerDatabase.Size(0, 0);
    private volatile boolean leaving;

    WorkerState(WorkerDatabase.StartState start) {
        this.start = start;
        this.commitCounter = new CommitCounter(start.lineage(), start.laneCommits());
        this.seenLineages = new HashMap<>(start.seenLineages());
        this.laneStatuses = new CopyOnWriteArrayList<>(
                Collections.nCopies(start.laneCommits().size(), LaneStatus.NOT_STARTED));
    }

    /** As of the start. */
    DatabaseLineage lineageAtStart() {
        return start.lineage();
    }

    UUID identity() {
        return start.lineage().identity();
    }

    /** Names this run of the process. */
    long session() {
        return start.lineage().nonce();
    }

    CommitCounter commitCounter() {
        return commitCounter;
    }

    // ---------------------------------------------------------------- others

    /** What others say of themselves; of itself a worker knows better. */
    void recordLineage(DatabaseLineage lineage) {
        if (!lineage.identity().equals(identity())) {
            seenLineages.merge(lineage.identity(), lineage, DatabaseLineage::merge);
        }
    }

    /** The same database, or a copy of it, was started again after this process: only one of the two may serve. */
    boolean isSupersededBy(DatabaseLineage lineage) {
        return lineage.identity().equals(identity())
                && lineage.incarnation() > lineageAtStart().incarnation();
    }

    Optional<DatabaseLineage> seenLineage(UUID identity) {
        return Optional.ofNullable(seenLineages.get(identity));
    }

    Collection<DatabaseLineage> seenLineages() {
        return List.copyOf(seenLineages.values());
    }

    // ---------------------------------------------------------------- itself

    void updateLane(int lane, LaneStatus status) {
        laneStatuses.set(lane, status);
        status.seenLineages().values().forEach(this::recordLineage);
    }

    void setSize(WorkerDatabase.Size value) {
        size = value;
    }

    /** As long as it leaves, others are told not to give it anything to lead. */
    void setLeaving(boolean value) {
        leaving = value;
    }

    PartitionReport leadershipReport() {
        Map<Integer, Ballot> leaderships = new TreeMap<>();
        Map<Integer, Integer> synced = new TreeMap<>();
        laneStatuses.forEach(status -> {
            leaderships.putAll(status.leaderships());
            synced.putAll(status.syncedEpochs());
        });
        return new PartitionReport(leaderships, synced, verifiedPartitions(), missedKeys());
    }

    // What follows is for any thread.

    Set<Integer> ledPartitions() {
        return laneStatuses.stream()
                .flatMap(status -> status.leaderships().keySet().stream())
                .collect(Collectors.toSet());
    }

    int leadershipCount() {
        return laneStatuses.stream()
                .mapToInt(status -> status.leaderships().size())
                .sum();
    }

    int verifiedPartitions() {
        return laneStatuses.stream().mapToInt(LaneStatus::verifiedPartitions).sum();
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
                : new StoreReport(worst.storeStatus(), worst.problem(), micros, size.rows(), size.bytes());
    }

    Optional<String> problem() {
        return Optional.of(storeReport().reason()).filter(why -> !why.isEmpty());
    }

    /**
     * How far this worker's database has lived, as told to others. Each lane counts its own commits; the worker's beat is
     * the sum, which no restored database can show. Written by each lane's event loop, read by all.
     */
    static final class CommitCounter {
        private final DatabaseLineage atStart;
        private final long retiredCommits;
        private final AtomicLongArray laneCommits;

        /** @param laneCommits the beats of the lanes at birth; what is left of the whole is of lanes that are used no more */
        CommitCounter(DatabaseLineage atStart, List<Long> laneCommits) {
            this.atStart = atStart;
            this.laneCommits = new AtomicLongArray(
                    laneCommits.stream().mapToLong(Long::longValue).toArray());
            this.retiredCommits = atStart.commitCount() - sum();
        }

        /** Only what is durable may be told. */
        void update(int lane, long commitCount) {
            laneCommits.set(lane, commitCount);
        }

        DatabaseLineage lineage() {
            return new DatabaseLineage(
                    atStart.identity(),
                    atStart.incarnation(),
                    atStart.nonce(),
                    atStart.timeline(),
                    retiredCommits + sum());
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
