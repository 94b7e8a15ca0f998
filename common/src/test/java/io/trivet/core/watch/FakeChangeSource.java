package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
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
import java.util.UUID;

/** One lane that leads all partitions, and answers a millisecond after it was asked, or when something changes. */
final class FakeChangeSource implements ChangeSource {
    static final int NO_PARTITION = -1;
    static final int PARTITIONS = 20;

    private static final Ballot BALLOT = Ballot.of(1, 1, 1);

    private final Scheduler timing;
    private final List<Noted> changes = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private long number = 1;
    private long forgotten;

    ClusterMap map = firstMap();
    int withoutLeader = NO_PARTITION;
    /** Nobody is told what it has missed of this one. */
    int unverified = NO_PARTITION;
    /** This one is led by another lane, which does not answer. */
    int frozen = NO_PARTITION;
    /** How many partitions each question named that somebody had who came back. */
    final List<Integer> asked = new ArrayList<>();

    private record Noted(int partition, long number, Change change) {}

    private record Waiting(ChangePoll poll, Promise<ChangeBatch> answer) {}

    FakeChangeSource(Scheduler timing) {
        this.timing = timing;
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
        Stamp stamp = new Stamp(BALLOT, ++number);
        Change.Metadata facts = new Change.Metadata(stamp, 1, 0, 0, "", value.length());
        Change change = new Change(Bytes.utf8(key), stamp, Change.Kind.PUT, facts, Optional.of(value));
        changes.add(new Noted(partition, number, change));
        tell();
    }

    /** What has changed so far cannot be told any more. */
    void forget() {
        forgotten = ++number;
        tell();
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
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long limitMillis) {
        Waiting mine = new Waiting(poll, Promise.promise());
        if (!poll.isLongPoll()) {
            asked.add(poll.positions().size());
        }
        if (address.equals("lane")) {
            waiting.add(mine);
            timing.schedule(1, this::tell);
        }
        return mine.answer.future();
    }

    private void tell() {
        for (Waiting one : List.copyOf(waiting)) {
            List<PartitionChanges> parts = parts(one.poll);
            if (!one.poll.isLongPoll() || !parts.isEmpty()) {
                waiting.remove(one);
                one.answer.tryComplete(new ChangeBatch(parts, List.of()));
            }
        }
    }

    private List<PartitionChanges> parts(ChangePoll poll) {
        return poll.positions().stream()
                .filter(place -> poll.isLongPoll() ? isNews(place) : place.partition() != unverified)
                .map(place -> part(place, poll.includeValues()))
                .toList();
    }

    private boolean isNews(PartitionPosition place) {
        return place.position().equals(WatchPosition.NONE)
                || isMissing(place)
                || !since(place, false).isEmpty();
    }

    private boolean isMissing(PartitionPosition place) {
        return !place.position().equals(WatchPosition.NONE) && place.position().sequence() < forgotten;
    }

    private PartitionChanges part(PartitionPosition place, boolean values) {
        List<Change> told = isMissing(place) ? List.of() : since(place, values);
        return new PartitionChanges(
                place.partition(), place.position(), new WatchPosition(BALLOT, number), isMissing(place), told);
    }

    /** Since nothing there is nothing. */
    private List<Change> since(PartitionPosition place, boolean values) {
        return changes.stream()
                .filter(noted -> !place.position().equals(WatchPosition.NONE))
                .filter(noted -> noted.partition == place.partition())
                .filter(noted -> noted.number > place.position().sequence())
                .map(noted -> values ? noted.change : noted.change.withoutValue())
                .toList();
    }
}
