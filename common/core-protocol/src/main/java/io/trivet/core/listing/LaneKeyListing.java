package io.trivet.core.listing;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.limit.LimitRegistry;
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
 * <p>The keys come from the {@link FolderCache}, or else from the {@link StoredKeys}. Doubtful and expired keys are
 * read like a client's GET instead. The leadership is confirmed afterwards, so each item is linearizable, and so is the
 * absence of other keys.
 */
public final class LaneKeyListing {
    private static final long READ_TIMEOUT_MILLIS = 5_000;

    /** No client waits longer. A scan takes that long only if it meets very many doubtful keys that are all absent. */
    private static final long MAX_SCAN_MILLIS = 30_000;

    /** Keeps the response small enough for an ordinary RPC message. A page may exceed this by one value. */
    private static final int MAX_BYTES = 512 << 10;

    /** Each large folder takes one query. */
    private static final int MAX_QUERIES = 100;

    private static final int MAX_QUERIES_IF_SMALL = 4;

    /** A query for folders reads this many keys for each entry that the previous query has found. */
    private static final int KEYS_PER_ENTRY = 4;

    /** The queries grow up to this size while they find only keys that a read shows to be absent. */
    private static final int MAX_SKIPPED_KEYS = 1_024;

    private static final int READS_AT_A_TIME = 256;

    private final LaneSnapshots snapshots;
    private final StoredKeys stored;
    private final FolderCache folders;
    private final Supplier<Optional<LaneReplicas>> replicas;
    private final Scheduler scheduler;
    private LeaderGroup lastLeaders;
    private long lastOwnMark = LaneQuery.OWN_MARK;

    /** @param replicas returns empty while the lane has none */
    public LaneKeyListing(
            Supplier<Optional<LaneReplicas>> replicas,
            Scheduler scheduler,
            LimitRegistry limits,
            ConsensusSettings settings) {
        this.snapshots = new LaneSnapshots(scheduler, limits);
        this.stored = new StoredKeys(() -> replicas.get().orElseThrow().storage());
        this.folders = new FolderCache(stored, scheduler, limits, settings.limits());
        this.replicas = replicas;
        this.scheduler = scheduler;
        this.lastLeaders = new LeaderGroup(List.of(), this::verifiedLeader, scheduler);
    }

    /** Lists the requested partitions that have a verified leader in this lane. The response names the others. */
    public Future<LanePage> list(LaneQuery request) {
        return request.small() && request.needsMark() ? listSmallSnapshot(request) : listPage(request);
    }

    /** Takes the last round of marks, the page and the end of the mark in one step. */
    private Future<LanePage> listSmallSnapshot(LaneQuery request) {
        boolean ownsMark = request.snapshotId() == LaneQuery.OWN_MARK;
        LaneQuery query = ownsMark ? request.withSnapshotId(lastOwnMark += 2) : request;
        SnapshotMark mark = new SnapshotMark(query, SnapshotMark.Step.MARK);
        return (ownsMark ? mark(mark).compose(first -> mark(mark)) : mark(mark))
                .compose(answer -> answer.unchanged() ? listPage(query) : Future.failedFuture("the keys have changed"))
                .andThen(done -> snapshots.drop(query.snapshotId()));
    }

    private Future<LanePage> listPage(LaneQuery request) {
        snapshots.release(request.snapshotId());
        LeaderGroup leaders = leadersOf(request);
        if (leaders.partitions().isEmpty()) {
            return Future.succeededFuture(new LanePage(List.of(), false, leaders.skipped()));
        }
        int limit = request.span().delimiter().isEmpty() ? request.limit() : KEYS_PER_ENTRY * KEYS_PER_ENTRY;
        return folders.find(leaders, request)
                .onSuccess(folder -> leaders.env().listener().onListed(folder.isPresent()))
                .compose(folder -> new Scan(leaders, request, folder).list(request.span(), limit, 1))
                .compose(page -> leaders.confirm().map(page))
                .compose(page ->
                        !request.needsMark() || snapshots.replacedKeys(request).isPresent()
                                ? Future.succeededFuture(toResponse(page, request, leaders))
                                : Future.failedFuture("the snapshot's mark is lost"));
    }

    private static LanePage toResponse(ListPage page, LaneQuery request, LeaderGroup leaders) {
        boolean isTooLarge = request.small()
                && page.items().stream().mapToLong(ListedKey::bytes).sum() >= KeyListing.SMALL_BYTES;
        return new LanePage(isTooLarge ? List.of() : page.items(), isTooLarge || page.hasMore(), leaders.skipped());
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

    /** The queries and reads for one page. */
    private final class Scan {
        private final LeaderGroup leaders;
        private final LaneQuery request;
        private final Optional<CachedFolder> folder;
        private final Set<ListedKey> entries = new LinkedHashSet<>();
        private final long deadline = scheduler.nowMillis() + MAX_SCAN_MILLIS;

        /** Overrides the present state of keys in a snapshot (rule list-the-marked-state). It grows during the scan. */
        private final Map<Bytes, Optional<ListedKey>> replaced;

        private boolean hasDecidedExpiry;

        Scan(LeaderGroup leaders, LaneQuery request, Optional<CachedFolder> folder) {
            this.leaders = leaders;
            this.request = request;
            this.folder = folder;
            this.replaced = snapshots.replacedKeys(request).orElse(Map.of());
        }

        Future<ListPage> list(KeySpan span, int limit, int queries) {
            boolean isTooCostly = request.small() && folder.isEmpty() && queries > MAX_QUERIES_IF_SMALL;
            if (isTooCostly || scheduler.nowMillis() > deadline) {
                return Future.failedFuture("the scan has needed too many queries");
            }
            Future<ListPage> query = query(span, limit);
            return query.compose(found -> {
                        NavigableSet<Bytes> changed = new TreeSet<>(span.order());
                        replaced.keySet().stream().filter(span::contains).forEach(changed::add);
                        return correct(found, changed, leaders.latestWallClockMillis(), this::read);
                    })
                    .compose(page -> {
                        if (page.items().isEmpty() && page.hasMore()) {
                            int more = Math.max(request.limit(), Math.min(KEYS_PER_ENTRY * limit, MAX_SKIPPED_KEYS));
                            return list(span.afterKey(query.result().lastKey()), more, queries + 1);
                        } else if (span.delimiter().isEmpty()) {
                            return Future.succeededFuture(page);
                        }
                        int before = entries.size();
                        page.items().stream().map(span::entryOf).forEach(entries::add);
                        int next = Math.min(KEYS_PER_ENTRY * (entries.size() - before), request.limit() - before);
                        ListPage all = toPage(List.copyOf(entries), entries.size() >= request.limit());
                        return page.hasMore() && !all.hasMore() && queries < MAX_QUERIES
                                ? list(span.afterEntry(page.lastKey()), next, queries + 1)
                                : Future.succeededFuture(toPage(List.copyOf(entries), page.hasMore()));
                    });
        }

        private Future<ListPage> query(KeySpan span, int limit) {
            return folder.map(cached -> Future.succeededFuture(cached.page(span, limit, request.includeValues())))
                    .orElseGet(() -> queryDatabase(span, limit));
        }

        /** Each expired key needs a tombstone. If a write for each partition is cheaper, it ends them all instead. */
        private Future<ListPage> queryDatabase(KeySpan span, int limit) {
            int maxBytes = request.small() ? KeyListing.SMALL_BYTES : MAX_BYTES;
            KeySpan unexpired = span.withExpiryCutoff(snapshots.limitCutoff(request, leaders.expiryCutoff()));
            return stored.read(leaders, unexpired, limit, request.includeValues() ? maxBytes : 0)
                    .compose(page -> {
                        long now = scheduler.wallClockMillis();
                        long expired = page.items().stream()
                                .filter(item -> item.expiresAt() <= now
                                        && item.metadata().isPresent())
                                .count();
                        if (hasDecidedExpiry || expired <= leaders.leaders().size() || !leaders.canUseExpiryCutoff()) {
                            return Future.succeededFuture(page);
                        }
                        hasDecidedExpiry = true;
                        return FutureSequence.forEachConcurrently(
                                        leaders.leaders(), each -> each.cache().decideExpiry())
                                .compose(decided -> queryDatabase(span, limit));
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
            int partition =
                    replicas.get().flatMap(LaneReplicas::map).orElseThrow().partitionOf(key.array());
            Leader leader = leaders.leaderOf(partition);
            return leader.execute(key, get, scheduler.nowMillis() + READ_TIMEOUT_MILLIS)
                    .compose(LaneKeyListing::rowOf)
                    .onSuccess(found -> endDoubt(leader, key))
                    .map(found -> found.flatMap(row -> request.span().itemOf(key, row, request.includeValues())))
                    .map(present -> replaced.getOrDefault(key, present));
        }

        /** The result of the read would not do, because a write of the same batch may have followed it. */
        private void endDoubt(Leader leader, Bytes key) {
            if (folder.isPresent() && leaders.isUnchanged() && leader.cache().isKnown(key)) {
                folders.update(
                        leader.leadership().partition(), key, leader.cache().knownRow(key));
            }
        }
    }

    /** The group of a single partition is cheap to make, and must not displace that of all partitions. */
    private LeaderGroup leadersOf(LaneQuery request) {
        if (lastLeaders.serves(request.partitions())) {
            return lastLeaders;
        }
        LeaderGroup leaders = new LeaderGroup(request.partitions(), this::verifiedLeader, scheduler);
        if (request.partitions().size() > 1) {
            lastLeaders = leaders;
        }
        return leaders;
    }

    private Optional<Leader> verifiedLeader(int partition) {
        return replicas.get().flatMap(lane -> lane.activeLeader(partition)).filter(LeaderGroup::isVerified);
    }

    /** Reads the dirty, doubtful and expired keys again. Fails if a read fails, because a list must not have gaps. */
    static Future<ListPage> correct(
            ListPage stored,
            NavigableSet<Bytes> dirty,
            long wallClockMillis,
            Function<Bytes, Future<Optional<ListedKey>>> reader) {
        Set<Bytes> doubtful = new TreeSet<>(stored.hasMore() ? dirty.headSet(stored.lastKey(), true) : dirty);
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
                        READS_AT_A_TIME,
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
