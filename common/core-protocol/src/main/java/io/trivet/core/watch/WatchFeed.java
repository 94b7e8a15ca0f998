package io.trivet.core.watch;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Buffers the changes that the leaders of one lane choose, and answers the gateways that poll for them. Partitions that
 * no gateway has polled recently are not buffered and cost nothing.
 */
public final class WatchFeed {
    /** The first change is sent at once. Further changes within this delay share one response. */
    private static final long BATCH_DELAY_MILLIS = 5;
    /** A partition stays buffered for this long after its last poll, so that gateways can resume. */
    private static final long KEEP_MILLIS = 600_000;
    /** Gateways get new positions once changes have filled this part of a buffer, long before it drops the old ones. */
    private static final double MAX_UNREPORTED_PART = 0.25;
    /** A poll starts no more scans after this time, so that the response arrives before the gateway's timeout. */
    private static final long PREFIX_SCANS_MILLIS = 1_000;

    private static final int MAX_WAITING_POLLS = 1_024;
    private static final int MAX_RUNNING_PREFIX_SCANS = 64;

    private final Scheduler scheduler;
    private final Limits limits;
    private final LimitRegistry registry;
    private final Limit waitingPolls;
    private final Limit prefixScans;
    private final WatchedKeyExpiry expiry;
    private final Map<Integer, WatchedPartition> watched = new TreeMap<>();
    private final Map<String, WaitingPoll> waiting = new TreeMap<>();
    private final Set<String> dueCallers = new TreeSet<>();
    private Supplier<Optional<LaneReplicas>> replicas = Optional::empty;
    private long sequence = 1;
    private long nextFlushAt = Long.MIN_VALUE;

    public WatchFeed(Scheduler scheduler, LimitRegistry registry, Limits limits) {
        this.scheduler = scheduler;
        this.limits = limits;
        this.registry = registry;
        this.waitingPolls = registry.open(LimitName.WATCH_POLLS, MAX_WAITING_POLLS);
        this.prefixScans = registry.open(LimitName.WATCH_SCANS, MAX_RUNNING_PREFIX_SCANS);
        this.expiry = new WatchedKeyExpiry(scheduler, () -> replicas.get(), limits);
    }

    private static final class WatchedPartition {
        private final ChangeBuffer buffer;
        private final Set<PrefixScan> runningScans = new LinkedHashSet<>();
        private long polledAt;
        private boolean scanning;
        private double unreportedPart;
        private Optional<PrefixScan> lastPrefixScan = Optional.empty();

        WatchedPartition(ChangeBuffer buffer) {
            this.buffer = buffer;
        }
    }

    private record PrefixScan(Bytes prefix, Ballot since, WatchPosition start, Future<Optional<List<Change>>> rows) {}

    private record WaitingPoll(ChangePoll poll, Promise<ChangeBatch> response) {}

    /** Connects the feed to the lane's replicas. The supplier returns empty while the lane has none. */
    public void attach(Supplier<Optional<LaneReplicas>> current) {
        replicas = current;
    }

    public void onChosen(int partition, Bytes key, Row row) {
        expiry.onChosen(partition, key, row);
        WatchedPartition entry = watched.isEmpty() ? null : watched.get(partition);
        if (entry == null || !WatchFilter.isWatchable(key)) {
            return;
        }
        if (scheduler.nowMillis() - entry.polledAt > KEEP_MILLIS) {
            stopBuffering(partition);
            return;
        }
        Change change = Change.of(key, row, limits.maxValueBytes());
        sequence++; // Keeps the numbers of a later buffer above those of this buffer.
        entry.buffer.add(change);
        entry.unreportedPart += Math.max(1.0 / limits.maxKeys(), (double) change.estimatedBytes() / limits.maxBytes());
        if (entry.unreportedPart >= MAX_UNREPORTED_PART) {
            watched.values().forEach(each -> each.unreportedPart = 0);
            respondToAllSoon();
        }
        waiting.forEach((caller, open) -> {
            if (open.poll.keys().matches(key)) {
                respondSoon(caller);
            }
        });
    }

    public void onBallotRenewed(int partition, Ballot to, boolean rowsKept) {
        Optional<WatchedPartition> entry = Optional.ofNullable(watched.get(partition));
        // If the leader dropped its cache, another worker may have led in between. The buffer would lack those changes.
        if (rowsKept) {
            entry.ifPresent(current -> current.buffer.onBallotRenewed(to));
            // A purge may follow. After a failover, a position under the former ballot would then be a gap.
            respondToAllSoon();
        } else {
            onLeadershipEnded(partition);
        }
    }

    public void onLeadershipEnded(int partition) {
        expiry.onLeadershipEnded(partition);
        if (watched.containsKey(partition)) {
            stopBuffering(partition);
            respondToAllSoon();
        }
    }

    private void stopBuffering(int partition) {
        watched.remove(partition).buffer.close();
    }

    public void onVerified(int partition) {
        if (watched.containsKey(partition)) {
            respondToAllSoon();
        }
    }

    /** Returns the changes after the polled positions. A caller's new long poll ends its previous one. */
    public Future<ChangeBatch> poll(String caller, ChangePoll poll) {
        poll.prefixes().ifPresent(prefixes -> expiry.setPrefixes(caller, prefixes));
        return poll.isLongPoll() ? longPoll(caller, poll) : pollNow(poll);
    }

    private Future<ChangeBatch> longPoll(String caller, ChangePoll poll) {
        if (!waiting.containsKey(caller) && !waitingPolls.tryTake(1)) {
            return Future.failedFuture("poll rejected: too many gateways are already waiting for changes");
        }
        WaitingPoll entry = new WaitingPoll(poll, Promise.promise());
        Optional.ofNullable(waiting.put(caller, entry))
                .ifPresent(former -> former.response.tryComplete(ChangeBatch.EMPTY));
        BatchBuilder present = collect(poll);
        if (present.isUrgent) {
            entry.response.tryComplete(present.build());
        } else {
            Scheduler.Cancellable timeout = scheduler.schedule(poll.waitMillis(), () -> respond(entry));
            // Otherwise the timer keeps the response and its values in memory until the timeout.
            entry.response.future().onComplete(result -> timeout.cancel());
        }
        return entry.response
                .future()
                .onComplete(result -> waitingPolls.release(waiting.remove(caller, entry) ? 1 : 0));
    }

    /** Responds without waiting for new changes, but first runs any scans that are needed. */
    private Future<ChangeBatch> pollNow(ChangePoll poll) {
        return Future.join(collect(poll).scans).transform(scanned -> {
            BatchBuilder response = collect(poll);
            long deadline = scheduler.nowMillis() + PREFIX_SCANS_MILLIS;
            return FutureSequence.forEach(
                            response.prefixScans,
                            scan -> response.isFull() || scheduler.nowMillis() > deadline
                                    ? Future.succeededFuture()
                                    : scan.get())
                    .map(done -> response.build());
        });
    }

    private void respondToAllSoon() {
        waiting.keySet().forEach(this::respondSoon);
    }

    private void respondSoon(String caller) {
        boolean isFirst = dueCallers.isEmpty();
        dueCallers.add(caller);
        if (isFirst && scheduler.nowMillis() >= nextFlushAt) {
            scheduler.runAtEndOfTurn(this::flush);
        } else if (isFirst) {
            scheduler.schedule(BATCH_DELAY_MILLIS, this::flush);
        }
    }

    private void flush() {
        nextFlushAt = scheduler.nowMillis() + BATCH_DELAY_MILLIS;
        List<WaitingPoll> due = dueCallers.stream().map(waiting::get).toList();
        dueCallers.clear();
        due.stream().filter(Objects::nonNull).forEach(this::respond);
    }

    private void respond(WaitingPoll entry) {
        entry.response.tryComplete(collect(entry.poll).build());
    }

    private BatchBuilder collect(ChangePoll poll) {
        BatchBuilder response = new BatchBuilder(poll, limits.responseBytes());
        for (PartitionPosition from : poll.positions()) {
            Optional<Leader> leader = replicas.get().flatMap(current -> current.activeLeader(from.partition()));
            if (leader.isEmpty()) {
                response.addNotLeading(from);
            } else if (!response.isFull()) {
                collect(from, leader.get(), response);
            }
        }
        return response;
    }

    private void collect(PartitionPosition from, Leader leader, BatchBuilder response) {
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
                first -> new WatchedPartition(new ChangeBuffer(
                        registry.newScope(), limits, leader.leadership().ballot(), ++sequence)));
        entry.polledAt = scheduler.nowMillis();
        ChangeBuffer.Lookup lookup =
                entry.buffer.changesSince(from.position(), response.poll.keys(), response.remainingBytes());
        switch (lookup) {
            case ChangeBuffer.Lookup.Available available -> response.addChanges(from, available);
            case ChangeBuffer.Lookup.Gap _
            when response.poll.catchesUpOnPrefix() ->
                response.prefixScans.add(() -> scanPrefix(from, entry, leader, response));
            case ChangeBuffer.Lookup.Gap gap -> response.addGap(from, gap.to());
            case ChangeBuffer.Lookup.NewerLeader _ -> response.addNotLeading(from);
            case ChangeBuffer.Lookup.NeedsScan _ -> {
                if (!entry.scanning && canScan(partition, entry, leader)) {
                    response.scans.add(
                            scan(partition, entry, leader, from.position().ballot()));
                }
            }
        }
    }

    /** Only one scan runs per partition. A poll from an older ballot starts its own scan afterwards. */
    private Future<Void> scan(int partition, WatchedPartition entry, Leader leader, Ballot since) {
        entry.scanning = true;
        long startSequence = entry.buffer.position().sequence();
        return findRows(leader, Bytes.EMPTY, since)
                .onComplete(result -> {
                    entry.scanning = false;
                    if (result.succeeded() && canScan(partition, entry, leader)) {
                        result.result()
                                .ifPresentOrElse(
                                        found -> entry.buffer.addScanned(since, startSequence, found),
                                        () -> entry.buffer.markGap(since));
                    }
                    respondToAllSoon();
                })
                .mapEmpty();
    }

    /** A new leader's stored rows are known to be the chosen ones only after verification. */
    private boolean canScan(int partition, WatchedPartition entry, Leader leader) {
        return watched.get(partition) == entry && leader.leadership().isVerified();
    }

    /** Replaces a gap with the rows under the polled prefix. A failed or refused scan omits the partition. */
    private Future<Void> scanPrefix(
            PartitionPosition from, WatchedPartition entry, Leader leader, BatchBuilder response) {
        int partition = from.partition();
        if (replicas.get().isEmpty() || !canScan(partition, entry, leader)) {
            return Future.succeededFuture();
        }
        PrefixSet keys = response.poll.keys();
        Bytes prefix = keys.prefixes().get(0);
        Ballot since = from.position().ballot();
        Optional<PrefixScan> shared = Stream.concat(entry.lastPrefixScan.stream(), entry.runningScans.stream())
                .filter(last -> last.prefix.equals(prefix) && last.since.equals(since))
                .findFirst();
        if (shared.isEmpty() && !prefixScans.hasRoom(1)) {
            prefixScans.refuse();
            return Future.succeededFuture();
        }
        PrefixScan scan = shared.orElseGet(
                () -> new PrefixScan(prefix, since, entry.buffer.position(), findRows(leader, prefix, since)));
        prefixScans.add(entry.runningScans.add(scan) ? 1 : 0);
        return scan.rows.transform(rows -> {
            prefixScans.release(entry.runningScans.remove(scan) ? 1 : 0);
            entry.lastPrefixScan = Optional.of(scan);
            if (rows.failed() || !canScan(partition, entry, leader) || !entry.buffer.reaches(scan.start)) {
                entry.lastPrefixScan = Optional.empty();
            } else if (rows.result().isEmpty()) {
                response.addGap(from, entry.buffer.position());
            } else {
                response.addChanges(from, entry.buffer.update(rows.result().get(), scan.start, keys));
            }
            return Future.succeededFuture();
        });
    }

    private Future<Optional<List<Change>>> findRows(Leader leader, Bytes prefix, Ballot since) {
        return new MissedChangeScan(replicas.get().orElseThrow(), leader, prefix, since, limits).run();
    }

    public int watchedPartitions() {
        return watched.size();
    }

    /** Builds a response of limited size. The gateway polls again for the rest. */
    private static final class BatchBuilder {
        private final ChangePoll poll;
        private final int maxBytes;
        private final List<PartitionChanges> partitions = new ArrayList<>();
        private final List<Integer> notLeading = new ArrayList<>();
        private final List<Future<Void>> scans = new ArrayList<>();
        private final List<Supplier<Future<Void>>> prefixScans = new ArrayList<>();
        private int bytes;
        /** Whether the response has more to say than that other keys have changed. */
        private boolean isUrgent;

        BatchBuilder(ChangePoll poll, int maxBytes) {
            this.maxBytes = maxBytes;
            this.poll = poll;
        }

        int remainingBytes() {
            return Math.max(0, maxBytes - bytes);
        }

        boolean isFull() {
            return bytes >= maxBytes;
        }

        /** A long poll omits partitions whose position has not advanced. */
        void addChanges(PartitionPosition from, ChangeBuffer.Lookup.Available available) {
            if (!poll.isLongPoll() || !available.to().equals(from.position())) {
                List<Change> changes = poll.includeValues()
                        ? available.changes()
                        : available.changes().stream().map(Change::withoutValue).toList();
                changes.forEach(change -> bytes += change.estimatedBytes());
                isUrgent |= !changes.isEmpty()
                        || available.to().ballot().isAbove(from.position().ballot());
                partitions.add(new PartitionChanges(from.partition(), from.position(), available.to(), false, changes));
            }
        }

        void addGap(PartitionPosition from, WatchPosition to) {
            isUrgent = true;
            partitions.add(new PartitionChanges(from.partition(), from.position(), to, true, List.of()));
        }

        void addNotLeading(PartitionPosition from) {
            isUrgent = true;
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
     * @param responseBytes a response ends with the change that exceeds this size
     */
    public record Limits(int maxKeys, int maxBytes, int maxValueBytes, int responseBytes) {
        public static final int RESPONSE_BYTES = 512 << 10;
    }
}
