package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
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
 * Buffers the changes that the leaders of one lane choose, and answers the gateways that poll for them. Partitions that
 * no gateway has polled recently are not buffered and cost nothing.
 */
public final class WatchFeed {
    /** Changes within this delay share one response. */
    private static final long BATCH_DELAY_MILLIS = 5;
    /** A partition stays buffered for this long after its last poll, so that gateways can resume. */
    private static final long KEEP_MILLIS = 60_000;

    private static final int MAX_WAITING_POLLS = 1_024;

    private final Scheduler scheduler;
    private final Limits limits;
    private final WatchedKeyExpiry expiry;
    private final Map<Integer, WatchedPartition> watched = new TreeMap<>();
    private final Map<String, WaitingPoll> waiting = new TreeMap<>();
    private Supplier<Optional<LaneReplicas>> replicas = Optional::empty;
    private long sequence = 1;
    private boolean flushScheduled;

    public WatchFeed(Scheduler scheduler, Limits limits) {
        this.scheduler = scheduler;
        this.limits = limits;
        this.expiry = new WatchedKeyExpiry(scheduler, () -> replicas.get(), limits);
    }

    private static final class WatchedPartition {
        private final ChangeBuffer buffer;
        private long polledAt;
        private boolean scanning;

        WatchedPartition(ChangeBuffer buffer) {
            this.buffer = buffer;
        }
    }

    private record WaitingPoll(ChangePoll poll, Promise<ChangeBatch> response) {}

    /** Connects the feed to the lane's replicas. The supplier returns empty while the lane has none. */
    public void attach(Supplier<Optional<LaneReplicas>> current) {
        replicas = current;
    }

    public void onChosen(int partition, Bytes key, Row row) {
        expiry.onChosen(partition, key, row);
        if (!watched.isEmpty()) {
            record(partition, key, row);
        }
    }

    private void record(int partition, Bytes key, Row row) {
        WatchedPartition entry = watched.get(partition);
        if (entry == null || !WatchFilter.isWatchable(key)) {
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
        expiry.onLeadershipEnded(partition);
        if (watched.remove(partition) != null) {
            scheduleFlush();
        }
    }

    public void onVerified(int partition) {
        if (watched.containsKey(partition)) {
            scheduleFlush();
        }
    }

    /** Returns the changes after the polled positions. A caller's new long poll ends its previous one. */
    public Future<ChangeBatch> poll(String caller, ChangePoll poll) {
        poll.prefixes().ifPresent(prefixes -> expiry.setPrefixes(caller, prefixes));
        return poll.isLongPoll() ? longPoll(caller, poll) : pollNow(poll);
    }

    private Future<ChangeBatch> longPoll(String caller, ChangePoll poll) {
        if (waiting.size() >= MAX_WAITING_POLLS && !waiting.containsKey(caller)) {
            return Future.failedFuture("poll rejected: too many gateways are already waiting for changes");
        }
        WaitingPoll entry = new WaitingPoll(poll, Promise.promise());
        Optional.ofNullable(waiting.put(caller, entry))
                .ifPresent(former -> former.response.tryComplete(ChangeBatch.EMPTY));
        if (!tryRespond(entry)) {
            Scheduler.Cancellable timeout =
                    scheduler.schedule(poll.waitMillis(), () -> entry.response.tryComplete(ChangeBatch.EMPTY));
            // Otherwise the timer keeps the response and its values in memory until the timeout.
            entry.response.future().onComplete(result -> timeout.cancel());
        }
        return entry.response.future().onComplete(result -> waiting.remove(caller, entry));
    }

    /** Responds without waiting for new changes, but first runs any scans that are needed. */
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

    /**
     * @param scans receives the scans that this call starts
     */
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
        if (leader.leadership().isPaused() && !watched.containsKey(partition)) {
            // A paused leader's ballot may never be promised, so it must not appear in a position. The gateway will
            // poll again soon.
            response.addNotLeading(from);
            return;
        }
        // A new buffer takes a new sequence number, because changes since the previous buffer were not counted.
        WatchedPartition entry = watched.computeIfAbsent(
                partition,
                first -> new WatchedPartition(
                        new ChangeBuffer(limits, leader.leadership().ballot(), ++sequence)));
        entry.polledAt = scheduler.nowMillis();
        ChangeBuffer.Lookup lookup = entry.buffer.changesSince(from.position(), response.remainingBytes());
        if (lookup instanceof ChangeBuffer.Lookup.Available available) {
            response.addChanges(from, available);
        } else if (lookup instanceof ChangeBuffer.Lookup.Gap gap) {
            response.addGap(from, gap);
        } else if (lookup instanceof ChangeBuffer.Lookup.NewerLeader) {
            response.addNotLeading(from);
        } else if (!entry.scanning && leader.leadership().isVerified()) {
            // A new leader's stored rows are known to be the chosen ones only after verification.
            scans.add(scan(partition, entry, leader, from.position().ballot()));
        }
    }

    /** Only one scan runs per partition. A poll from an older ballot starts its own scan afterwards. */
    private Future<Void> scan(int partition, WatchedPartition entry, Leader leader, Ballot since) {
        entry.scanning = true;
        long startSequence = entry.buffer.position().sequence();
        return new MissedChangeScan(
                        replicas.get().orElseThrow(), partition, leader.leadership(), leader.cache(), since, limits)
                .run()
                .onComplete(result -> {
                    entry.scanning = false;
                    boolean stillLeading = watched.get(partition) == entry
                            && leader.leadership().isVerified();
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

    public int watchedPartitions() {
        return watched.size();
    }

    /** Builds a response of limited size. The gateway polls again for the rest. */
    private static final class BatchBuilder {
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

        /** A long poll omits partitions whose position has not advanced. */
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
     * The memory limits of a feed.
     *
     * @param maxKeys the number of buffered keys per partition
     * @param maxBytes the size of the buffered changes per partition
     * @param maxValueBytes the largest value that a change includes
     */
    public record Limits(int maxKeys, int maxBytes, int maxValueBytes) {
        private static final int MAX_KEYS = 1_000;
        private static final int MAX_BYTES = 256 << 10;
        private static final int MAX_VALUE_BYTES = 4 << 10;

        public static final Limits DEFAULTS = new Limits(MAX_KEYS, MAX_BYTES, MAX_VALUE_BYTES);
    }
}
