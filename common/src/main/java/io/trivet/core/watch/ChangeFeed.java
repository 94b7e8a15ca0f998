package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * One lane's changes: notes what its leaders choose while somebody watches, and tells gateways. A partition that nobody
 * has asked about lately is not noted, and costs nothing.
 */
public final class ChangeFeed {
    /** What is chosen meanwhile travels together. */
    private static final long BATCH_DELAY_MILLIS = 5;
    /** So long after the last question changes are noted: gateways come back. */
    private static final long KEEP_MILLIS = 60_000;

    private static final int MAX_WAITING_POLLS = 1_024;

    private final Scheduler scheduler;
    private final Limits limits;
    private final Map<Integer, WatchedPartition> watched = new TreeMap<>();
    private final Map<String, WaitingPoll> waiting = new TreeMap<>();
    private Supplier<Optional<LaneReplicas>> replicas = Optional::empty;
    private long sequence = 1;
    private boolean flushScheduled;

    public ChangeFeed(Scheduler scheduler, Limits limits) {
        this.scheduler = scheduler;
        this.limits = limits;
    }

    /** A partition that somebody watches. */
    private static final class WatchedPartition {
        private final ChangeBuffer buffer;
        private long polledAt;
        private boolean scanning;

        WatchedPartition(ChangeBuffer buffer) {
            this.buffer = buffer;
        }
    }

    /** A gateway that is told when there is something. */
    private record WaitingPoll(ChangePoll poll, Promise<ChangeBatch> response) {}

    /** Whose leaders these are, while there is one. */
    public void attach(Supplier<Optional<LaneReplicas>> current) {
        replicas = current;
    }

    // ---------------------------------------------------------------- what its leaders do

    public void onChosen(int partition, Bytes key, Row row) {
        if (!watched.isEmpty()) {
            record(partition, key, row);
        }
    }

    private void record(int partition, Bytes key, Row row) {
        WatchedPartition entry = watched.get(partition);
        if (entry == null || key.equals(PurgeWatermark.KEY)) {
            return;
        }
        if (scheduler.nowMillis() - entry.polledAt > KEEP_MILLIS) {
            watched.remove(partition);
            return;
        }
        entry.buffer.add(++sequence, Change.of(key, row, limits.maxValueBytes()));
        scheduleFlush();
    }

    public void onBallotRenewed(int partition, Ballot to, boolean rowsKept) {
        Optional<WatchedPartition> entry = Optional.ofNullable(watched.get(partition));
        // If the leader dropped its cache, another worker may have led in between. The buffer would lack those changes.
        if (rowsKept) {
            entry.ifPresent(current -> current.buffer.onBallotRenewed(to));
        } else {
            onLeadershipEnded(partition);
        }
    }

    public void onLeadershipEnded(int partition) {
        if (watched.remove(partition) != null) {
            scheduleFlush();
        }
    }

    public void onVerified(int partition) {
        if (watched.containsKey(partition)) {
            scheduleFlush();
        }
    }

    // ---------------------------------------------------------------- who asks

    /** @param caller is told once at a time: when it asks again, its last question is over */
    public Future<ChangeBatch> poll(String caller, ChangePoll poll) {
        return poll.isLongPoll() ? longPoll(caller, poll) : pollNow(poll);
    }

    private Future<ChangeBatch> longPoll(String caller, ChangePoll poll) {
        if (waiting.size() >= MAX_WAITING_POLLS && !waiting.containsKey(caller)) {
            return Future.failedFuture("too many wait for changes here");
        }
        WaitingPoll entry = new WaitingPoll(poll, Promise.promise());
        Optional.ofNullable(waiting.put(caller, entry))
                .ifPresent(former -> former.response.tryComplete(ChangeBatch.EMPTY));
        if (!tryRespond(entry)) {
            scheduler.schedule(poll.waitMillis(), () -> entry.response.tryComplete(ChangeBatch.EMPTY));
        }
        return entry.response.future().onComplete(told -> waiting.remove(caller, entry));
    }

    /** Of each partition, after what has to be looked through first. */
    private Future<ChangeBatch> pollNow(ChangePoll poll) {
        List<Future<Void>> scans = new ArrayList<>();
        collect(poll, scans);
        Future<?> scanned = scans.isEmpty() ? Future.succeededFuture() : Future.join(scans);
        return scanned.transform(any -> Future.succeededFuture(collect(poll, new ArrayList<>())));
    }

    private void scheduleFlush() {
        if (!flushScheduled && !waiting.isEmpty()) {
            flushScheduled = true;
            scheduler.schedule(BATCH_DELAY_MILLIS, () -> {
                flushScheduled = false;
                List.copyOf(waiting.values()).forEach(this::tryRespond);
            });
        }
    }

    private boolean tryRespond(WaitingPoll entry) {
        ChangeBatch batch = collect(entry.poll, new ArrayList<>());
        boolean hasContent =
                !batch.partitions().isEmpty() || !batch.notLeading().isEmpty();
        return hasContent && entry.response.tryComplete(batch);
    }

    /** @param scans what was begun because something cannot be told before */
    private ChangeBatch collect(ChangePoll poll, List<Future<Void>> scans) {
        BatchBuilder response = new BatchBuilder(poll);
        for (ChangePoll.PartitionPosition from : poll.positions()) {
            Optional<Leader> leader = replicas.get().flatMap(current -> current.activeLeader(from.partition()));
            if (leader.isEmpty()) {
                response.addNotLeading(from);
            } else if (!response.isFull()) {
                collect(from, leader.get(), response, scans);
            }
        }
        return response.build();
    }

    private void collect(
            ChangePoll.PartitionPosition from, Leader leader, BatchBuilder response, List<Future<Void>> scans) {
        int partition = from.partition();
        if (leader.isPaused() && !watched.containsKey(partition)) {
            // A place under a ballot that nobody may ever promise would be no place. It is asked again soon.
            response.addNotLeading(from);
            return;
        }
        // With a number of its own: what was chosen since a former ring went was not counted.
        WatchedPartition entry = watched.computeIfAbsent(
                partition, first -> new WatchedPartition(new ChangeBuffer(limits, leader.ballot(), ++sequence)));
        entry.polledAt = scheduler.nowMillis();
        ChangeBuffer.Lookup lookup = entry.buffer.changesSince(from.position(), response.remainingBytes());
        if (lookup instanceof ChangeBuffer.Lookup.Available told) {
            response.addChanges(from, told);
        } else if (lookup instanceof ChangeBuffer.Lookup.Gap gap) {
            response.addGap(from, gap);
        } else if (lookup instanceof ChangeBuffer.Lookup.NewerLeader) {
            response.addNotLeading(from);
        } else if (!entry.scanning && leader.isVerified()) {
            // A new leader's stored rows are known to be the chosen ones only after verification.
            scans.add(scan(partition, entry, leader, from.position().ballot()));
        }
    }

    /** One at a time; whoever asks from further back looks again afterwards. */
    private Future<Void> scan(int partition, WatchedPartition entry, Leader leader, Ballot since) {
        entry.scanning = true;
        long startSequence = entry.buffer.position().sequence();
        return new MissedChangeScan(replicas.get().orElseThrow(), partition, leader, since, limits)
                .run()
                .onComplete(result -> {
                    entry.scanning = false;
                    boolean stillLeading = watched.get(partition) == entry && leader.isVerified();
                    if (result.succeeded() && stillLeading) {
                        result.result()
                                .ifPresentOrElse(
                                        found -> entry.buffer.addScanned(since, startSequence, found),
                                        () -> entry.buffer.markGap(since));
                    }
                    scheduleFlush();
                })
                .mapEmpty();
    }

    /** How many partitions are noted now. */
    public int watchedPartitions() {
        return watched.size();
    }

    /** An answer in the making, which has room for so much; the rest is asked for again. */
    static final class BatchBuilder {
        private static final int MAX_BYTES = 512 << 10;

        private final ChangePoll poll;
        private final List<PartitionChanges> partitions = new ArrayList<>();
        private final List<Integer> notLeading = new ArrayList<>();
        private int bytes;

        BatchBuilder(ChangePoll poll) {
            this.poll = poll;
        }

        int remainingBytes() {
            return Math.max(0, MAX_BYTES - bytes);
        }

        boolean isFull() {
            return bytes >= MAX_BYTES;
        }

        /** Whoever waits for changes is not told that there are none. */
        void addChanges(ChangePoll.PartitionPosition from, ChangeBuffer.Lookup.Available available) {
            if (!poll.isLongPoll() || !available.to().equals(from.position())) {
                List<Change> changes = poll.includeValues()
                        ? available.changes()
                        : available.changes().stream().map(Change::withoutValue).toList();
                changes.forEach(change -> bytes += change.estimatedBytes());
                partitions.add(new PartitionChanges(from.partition(), from.position(), available.to(), false, changes));
            }
        }

        void addGap(ChangePoll.PartitionPosition from, ChangeBuffer.Lookup.Gap gap) {
            partitions.add(new PartitionChanges(from.partition(), from.position(), gap.to(), true, List.of()));
        }

        void addNotLeading(ChangePoll.PartitionPosition from) {
            notLeading.add(from.partition());
        }

        ChangeBatch build() {
            return new ChangeBatch(List.copyOf(partitions), List.copyOf(notLeading));
        }
    }

    /**
     * How much is kept in mind for those who watch.
     *
     * @param maxKeys that have changed, for each partition
     * @param maxBytes of these with their values, for each partition
     * @param maxValueBytes the largest value in bytes that is told along
     */
    public record Limits(int maxKeys, int maxBytes, int maxValueBytes) {
        public static final Limits DEFAULTS = new Limits(1_000, 256 << 10, 4 << 10);
    }
}
