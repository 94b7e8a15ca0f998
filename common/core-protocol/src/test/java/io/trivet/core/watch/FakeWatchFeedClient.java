package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** A fake lane that leads all partitions. It responds after a millisecond, or when a key changes. */
final class FakeWatchFeedClient implements WatchFeedClient {
    static final int NO_PARTITION = -1;
    static final int PARTITIONS = 20;

    private final Scheduler scheduler;
    private final List<RecordedChange> changes = new ArrayList<>();
    private final List<PendingPoll> waiting = new ArrayList<>();
    private long sequence = 1;
    private long evictedSequence;

    ClusterMap map = firstMap();
    Ballot ballot = Ballot.of(1, 1, 1);
    PrefixSet polledKeys = PrefixSet.EMPTY;
    int withoutLeader = NO_PARTITION;
    /** Catch-up polls return nothing for this partition. */
    int unverified = NO_PARTITION;
    /** This partition is led by another lane, which never responds. */
    int frozen = NO_PARTITION;
    /** The number of partitions in each catch-up poll. */
    final List<Integer> catchUpPollSizes = new ArrayList<>();

    final Set<Integer> polledPartitions = new TreeSet<>();

    private record RecordedChange(int partition, long sequence, Change change) {}

    private record PendingPoll(ChangePoll poll, Promise<ChangeBatch> response) {}

    FakeWatchFeedClient(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    private static ClusterMap firstMap() {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1));
        WorkerInfo worker = new WorkerInfo(1, new UUID(7, 1), "w1", 1, 0, WorkerInfo.State.ACTIVE, "host:9000", "");
        List<ClusterMap.Assignment> partitions = Collections.nCopies(PARTITIONS, new ClusterMap.Assignment(config, 1));
        return ClusterMap.initial(new UUID(1, 2), 1, List.of(worker), partitions, config);
    }

    /** The value is the key in capitals. */
    void change(int partition, String key) {
        Bytes value = Bytes.utf8(key.toUpperCase(Locale.ROOT));
        RowStamp stamp = new RowStamp(ballot, ++sequence);
        KeyMetadata metadata = new KeyMetadata(stamp, 1, 0, 0, "", value.length(), 1);
        Change change = new Change(Bytes.utf8(key), stamp, Change.Kind.PUT, metadata, Optional.of(value));
        changes.add(new RecordedChange(partition, sequence, change));
        respond();
    }

    /** Makes all earlier changes unavailable, which causes a gap. */
    void forget() {
        evictedSequence = ++sequence;
        respond();
    }

    @Override
    public Optional<ClusterMap> map() {
        return Optional.of(map);
    }

    @Override
    public Optional<String> leaderAddress(int partition) {
        return partition == withoutLeader
                ? Optional.empty()
                : Optional.of(partition == frozen ? "frozen lane" : "lane");
    }

    @Override
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long timeoutMillis) {
        PendingPoll pending = new PendingPoll(poll, Promise.promise());
        poll.positions().forEach(from -> polledPartitions.add(from.partition()));
        if (!poll.isLongPoll()) {
            catchUpPollSizes.add(poll.positions().size());
        }
        if (address.equals("lane")) {
            polledKeys = poll.keys();
            waiting.add(pending);
            scheduler.schedule(1, this::respond);
        }
        return pending.response.future();
    }

    private void respond() {
        for (PendingPoll pending : List.copyOf(waiting)) {
            List<PartitionChanges> partitions = partitions(pending.poll);
            if (pending.poll.waitMillis() <= 1 || !partitions.isEmpty()) {
                waiting.remove(pending);
                pending.response.tryComplete(new ChangeBatch(partitions, List.of()));
            }
        }
    }

    private List<PartitionChanges> partitions(ChangePoll poll) {
        return poll.positions().stream()
                .filter(from -> poll.isLongPoll() ? hasUpdate(from) : from.partition() != unverified)
                .map(from -> changesOf(from, poll.includeValues()))
                .toList();
    }

    private boolean hasUpdate(PartitionPosition from) {
        return from.position().equals(WatchPosition.NONE)
                || hasGap(from)
                || !since(from, false).isEmpty();
    }

    private boolean hasGap(PartitionPosition from) {
        return !from.position().equals(WatchPosition.NONE) && from.position().sequence() < evictedSequence;
    }

    private PartitionChanges changesOf(PartitionPosition from, boolean values) {
        List<Change> result = hasGap(from) ? List.of() : since(from, values);
        return new PartitionChanges(
                from.partition(), from.position(), new WatchPosition(ballot, sequence), hasGap(from), result);
    }

    private List<Change> since(PartitionPosition from, boolean values) {
        return changes.stream()
                .filter(recorded -> !from.position().equals(WatchPosition.NONE))
                .filter(recorded -> recorded.partition == from.partition())
                .filter(recorded -> recorded.sequence > from.position().sequence())
                .map(recorded -> values ? recorded.change : recorded.change.withoutValue())
                .toList();
    }
}
