package io.trivet.core.listing;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lists the keys of the partitions that a lane leads.
 *
 * <p>The database of a verified leader has the chosen row of every key that is not dirty. Dirty and expired keys are
 * read like a client's GET instead. The leadership is confirmed after the database query, so each item is linearizable,
 * and so is the absence of other keys.
 */
public final class LaneKeyListing {
    private static final long READ_TIMEOUT_MILLIS = 5_000;

    /** Keeps the response small enough for an ordinary RPC message. A page may exceed this by one value. */
    private static final int MAX_BYTES = 512 << 10;

    /** Each large folder takes one query. */
    private static final int MAX_QUERIES = 100;

    /** A query for folders reads this many keys for each entry that the previous query has found. */
    private static final int KEYS_PER_ENTRY = 4;

    private final LaneSnapshots snapshots;
    private final Supplier<Optional<LaneReplicas>> replicas;
    private final Scheduler scheduler;
    private LeaderGroup lastLeaders;

    /** @param replicas returns empty while the lane has none */
    public LaneKeyListing(Supplier<Optional<LaneReplicas>> replicas, Scheduler scheduler) {
        this.snapshots = new LaneSnapshots(scheduler);
        this.replicas = replicas;
        this.scheduler = scheduler;
        this.lastLeaders = new LeaderGroup(List.of(), this::verifiedLeader, scheduler);
    }

    /** Lists the requested partitions that have a verified leader in this lane. The response names the others. */
    public Future<LanePage> list(LaneQuery request) {
        snapshots.release(request.snapshotId());
        LeaderGroup leaders = leadersOf(request);
        if (leaders.partitions().isEmpty()) {
            return Future.succeededFuture(new LanePage(List.of(), false, leaders.skipped()));
        }
        int limit = request.span().delimiter().isEmpty() ? request.limit() : KEYS_PER_ENTRY * KEYS_PER_ENTRY;
        Map<Bytes, Optional<ListedKey>> replaced =
                snapshots.replacedKeys(request).orElse(Map.of());
        return new Scan(replicas.get().orElseThrow(), leaders, request, replaced, scheduler)
                .list(request.span(), limit, new LinkedHashSet<>(), 1)
                .compose(page -> leaders.confirm().map(page))
                .compose(page ->
                        !request.needsMark() || snapshots.replacedKeys(request).isPresent()
                                ? Future.succeededFuture(new LanePage(page.items(), page.hasMore(), leaders.skipped()))
                                : Future.failedFuture("the snapshot's mark is lost"));
    }

    /** Fails unless each partition has a verified leader in this lane, because only such a leader knows all intents. */
    public Future<SnapshotMark.Answer> mark(SnapshotMark mark) {
        if (mark.step() == SnapshotMark.Step.END) {
            snapshots.drop(mark.query().snapshotId());
            snapshots.release(mark.query().snapshotId());
            return Future.succeededFuture(new SnapshotMark.Answer(false, 0));
        }
        LeaderGroup leaders = leadersOf(mark.query());
        Optional<ClusterMap> map = replicas.get().flatMap(LaneReplicas::map);
        return map.isEmpty()
                        || leaders.partitions().isEmpty()
                        || !leaders.skipped().isEmpty()
                ? Future.failedFuture("the lane lacks the cluster map or a verified leader")
                : Future.succeededFuture(snapshots.mark(mark, map.get(), leaders));
    }

    /** @param replaced overrides the present state of keys in a snapshot (N3). It grows during the scan. */
    private record Scan(
            LaneReplicas lane,
            LeaderGroup leaders,
            LaneQuery request,
            Map<Bytes, Optional<ListedKey>> replaced,
            Scheduler scheduler) {
        Future<ListPage> list(KeySpan span, int limit, Set<ListedKey> entries, int queries) {
            // A key that is dirty before the query may be missing or outdated in its result. A key that is dirty after
            // the query may be there with a row that is never chosen.
            NavigableSet<Bytes> dirty = leaders.dirtyKeys(span);
            Future<ListPage> query =
                    lane.storage().list(leaders.partitions(), span, limit, request.includeValues() ? MAX_BYTES : 0);
            return query.compose(stored -> {
                        dirty.addAll(leaders.dirtyKeys(span));
                        replaced.keySet().stream().filter(span::contains).forEach(dirty::add);
                        return correct(stored, dirty, scheduler.wallClockMillis(), this::read);
                    })
                    .compose(page -> {
                        if (page.items().isEmpty() && page.hasMore()) {
                            return list(span.afterKey(lastKey(query.result())), request.limit(), entries, queries + 1);
                        } else if (span.delimiter().isEmpty()) {
                            return Future.succeededFuture(page);
                        }
                        int before = entries.size();
                        page.items().stream().map(span::entryOf).forEach(entries::add);
                        int next = Math.min(KEYS_PER_ENTRY * (entries.size() - before), request.limit() - before);
                        ListPage all = toPage(List.copyOf(entries), entries.size() >= request.limit());
                        return page.hasMore() && !all.hasMore() && queries < MAX_QUERIES
                                ? list(span.afterEntry(lastKey(page)), next, entries, queries + 1)
                                : Future.succeededFuture(toPage(List.copyOf(entries), page.hasMore()));
                    });
        }

        private Future<Optional<ListedKey>> read(Bytes key) {
            if (request.snapshotId() == LaneQuery.ESTIMATE) {
                return Future.succeededFuture(Optional.empty());
            } else if (replaced.containsKey(key)) {
                return Future.succeededFuture(replaced.get(key));
            }
            Operation.Action get =
                    request.span().withDeleted() ? Operation.Action.Get.WITH_HISTORY : new Operation.Action.Get();
            return leaders.leaderOf(lane.map().orElseThrow().partitionOf(key.array()))
                    .execute(key, get, scheduler.nowMillis() + READ_TIMEOUT_MILLIS)
                    .compose(LaneKeyListing::rowOf)
                    .map(found -> found.flatMap(row -> request.span().itemOf(key, row, request.includeValues())))
                    .map(present -> replaced.getOrDefault(key, present));
        }
    }

    private static Bytes lastKey(ListPage stored) {
        return stored.items().get(stored.items().size() - 1).key();
    }

    private LeaderGroup leadersOf(LaneQuery request) {
        if (!lastLeaders.serves(request.partitions())) {
            lastLeaders = new LeaderGroup(request.partitions(), this::verifiedLeader, scheduler);
        }
        return lastLeaders;
    }

    private Optional<Leader> verifiedLeader(int partition) {
        return replicas.get().flatMap(lane -> lane.activeLeader(partition)).filter(LeaderGroup::isVerified);
    }

    /** Reads the dirty and expired keys again. Fails if any read fails, because a listing must not have gaps. */
    static Future<ListPage> correct(
            ListPage stored,
            NavigableSet<Bytes> dirty,
            long wallClockMillis,
            Function<Bytes, Future<Optional<ListedKey>>> reader) {
        Set<Bytes> doubtful = new TreeSet<>(stored.hasMore() ? dirty.headSet(lastKey(stored), true) : dirty);
        List<ListedKey> items = new ArrayList<>();
        for (ListedKey item : stored.items()) {
            if (item.expiresAt() <= wallClockMillis) {
                doubtful.add(item.key());
            } else if (!doubtful.contains(item.key())) {
                items.add(item);
            }
        }
        return FutureSequence.forEachInBatches(
                        List.copyOf(doubtful),
                        key -> reader.apply(key)
                                .onSuccess(item -> item.ifPresent(items::add))
                                .mapEmpty())
                .andThen(read -> items.sort(Comparator.comparing(ListedKey::key, dirty.comparator())))
                .map(read -> toPage(items, stored.hasMore()));
    }

    private static ListPage toPage(List<ListedKey> items, boolean hasMore) {
        int count = 0;
        for (long bytes = 0; count < items.size() && bytes < MAX_BYTES; count++) {
            bytes += items.get(count).bytes();
        }
        return new ListPage(items.subList(0, count), hasMore || count < items.size());
    }

    private static Future<Optional<Row>> rowOf(OperationOutcome outcome) {
        return outcome instanceof OperationOutcome.Found found
                ? Future.succeededFuture(found.row())
                : Future.failedFuture("a key could not be read: " + outcome);
    }
}
