package io.trivet.http;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.trivet.core.watch.PrefixSet;
import io.trivet.core.watch.WatchFeedClient;
import io.trivet.core.watch.WatchPosition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Reports in-memory changes as the single leader of all partitions. Runs on the caller's event loop. */
final class InMemoryWatchFeedClient implements WatchFeedClient {
    private static final Ballot BALLOT = Ballot.of(1, 1, 1);
    private static final int MAX_VALUE_BYTES = 64 << 10;

    private final List<RecordedChange> changes = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private long number = 1;
    private long forgotten;

    volatile Optional<ClusterMap> map = Optional.of(FakeAdminCluster.MAP);
    volatile IntPredicate hasLeader = partition -> true;
    volatile PrefixSet expiring = new PrefixSet(List.of());

    private record RecordedChange(long number, int partition, Change change) {}

    private record Waiting(ChangePoll poll, Promise<ChangeBatch> answer) {}

    void changed(Bytes key, Row row) {
        changes.add(new RecordedChange(
                ++number, FakeAdminCluster.MAP.partitionOf(key.array()), Change.of(key, row, MAX_VALUE_BYTES)));
        answerPolls();
    }

    /** Drops all recorded changes, so that watchers see a gap. */
    void forget() {
        forgotten = ++number;
        changes.clear();
        answerPolls();
    }

    private void answerPolls() {
        List<Waiting> all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(one -> one.answer.complete(answer(one.poll)));
    }

    @Override
    public Optional<ClusterMap> map() {
        return map;
    }

    @Override
    public Optional<String> leaderAddress(int partition) {
        return Optional.of("lane").filter(address -> hasLeader.test(partition));
    }

    @Override
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long limitMillis) {
        poll.prefixes().ifPresent(prefixes -> expiring = prefixes);
        ChangeBatch now = answer(poll);
        if (poll.waitMillis() <= 1 || !now.partitions().isEmpty()) {
            return Future.succeededFuture(now);
        }
        Waiting mine = new Waiting(poll, Promise.promise());
        waiting.add(mine);
        return mine.answer.future();
    }

    private ChangeBatch answer(ChangePoll poll) {
        List<PartitionChanges> parts = new ArrayList<>();
        poll.positions().stream()
                .filter(place -> !poll.isLongPoll() || hasChanges(place))
                .forEach(place -> parts.add(part(place)));
        return new ChangeBatch(parts, List.of());
    }

    private boolean hasChanges(PartitionPosition place) {
        WatchPosition from = place.position();
        return from.equals(WatchPosition.NONE)
                || from.sequence() < forgotten
                || !since(place).isEmpty();
    }

    private PartitionChanges part(PartitionPosition place) {
        WatchPosition from = place.position();
        boolean missing = !from.equals(WatchPosition.NONE) && from.sequence() < forgotten;
        boolean fresh = from.equals(WatchPosition.NONE) || missing;
        List<Change> received = fresh ? List.of() : since(place);
        return new PartitionChanges(place.partition(), from, new WatchPosition(BALLOT, number), missing, received);
    }

    private List<Change> since(PartitionPosition place) {
        return changes.stream()
                .filter(recorded -> recorded.partition == place.partition()
                        && recorded.number > place.position().sequence())
                .map(RecordedChange::change)
                .toList();
    }
}
