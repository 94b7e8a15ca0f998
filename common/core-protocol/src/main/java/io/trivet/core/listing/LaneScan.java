package io.trivet.core.listing;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Builds a lane's answer to one query. The keys come from the {@link FolderCache}, or else from the {@link StoredKeys}.
 * Doubtful and expired keys are read like a client's GET instead.
 */
final class LaneScan {
    private static final long READ_TIMEOUT_MILLIS = 5_000;
    private static final int READS_AT_A_TIME = 256;

    private final LaneReplicas lane;
    private final ClusterMap map;
    private final LeaderGroup leaders;
    private final LaneQuery request;
    private final LaneSnapshots snapshots;
    private final FolderCache folders;
    private final int pageBytes;

    /** They are from before the query, so a renewal meanwhile does not put them above the leaders' ballots. */
    private final List<Ballot> promises;

    /** Overrides the present state of keys in a snapshot (rule list-the-marked-state). It grows during the scan. */
    private final Map<Bytes, Optional<ListedKey>> replaced;

    private final List<ListedKey> items = new ArrayList<>();
    private final List<ScannedKey> copies = new ArrayList<>();
    private final Set<Bytes> doubtful;
    private Optional<Bytes> end = Optional.empty();
    private OptionalLong wallClockMillis = OptionalLong.empty();
    private boolean isCached;

    LaneScan(
            LaneReplicas lane,
            LeaderGroup leaders,
            LaneQuery request,
            LaneSnapshots snapshots,
            FolderCache folders,
            int pageBytes) {
        this.lane = lane;
        this.map = lane.map().orElseThrow();
        this.leaders = leaders;
        this.request = request;
        this.snapshots = snapshots;
        this.folders = folders;
        this.pageBytes = pageBytes;
        this.promises = request.witnessed().stream().map(lane::usablePromise).toList();
        this.replaced = snapshots.replacedKeys(request).orElse(Map.of());
        this.doubtful = new TreeSet<>(request.span().order());
    }

    Future<LanePage> run() {
        return find().compose(found -> {
            sortOut(found);
            return FutureSequence.forEachInBatches(List.copyOf(doubtful), READS_AT_A_TIME, this::read)
                    // A newer process may have promised more than memory shows (rule check-fence-before-confirming).
                    .compose(read -> lane.storage().checkFence())
                    .compose(fenceHeld -> leaders.ballots(request.partitions(), lane))
                    .compose(ballots -> respond(ballots, found));
        });
    }

    private Future<StoredKeys.Found> find() {
        if (!request.disputed().isEmpty()) {
            List<ScannedKey> disputed = request.disputed().stream()
                    .<ScannedKey>map(DoubtfulKey::new)
                    .toList();
            return Future.succeededFuture(new StoredKeys.Found(new ListPage(disputed, false), false, 0));
        } else if (leaders.isEmpty()) {
            return query();
        }
        // A snapshot still shows the values that have expired since its mark (rule stored-time-changes-marks).
        Optional<CachedFolder> folder = folders.find(leaders, request, map)
                .filter(cached -> snapshots.limitCutoff(request, cached.loadedAt()) == cached.loadedAt());
        isCached = folder.isPresent();
        leaders.env().listener().onListed(isCached);
        return isCached ? Future.succeededFuture(new StoredKeys.Found(fromCache(folder.get()), false, 0)) : query();
    }

    private Future<StoredKeys.Found> query() {
        List<Integer> witnessed = IntStream.range(0, promises.size())
                .filter(i -> promises.get(i).isAbove(Ballot.NONE))
                .mapToObj(request.witnessed()::get)
                .toList();
        return new StoredKeys(
                        lane.storage(),
                        leaders,
                        request,
                        pageBytes,
                        () -> snapshots.limitCutoff(request, leaders.expiryCutoff()))
                .read(witnessed);
    }

    /** The cache needs no witness, so it can skip the rest of each folder by itself. */
    private ListPage fromCache(CachedFolder folder) {
        if (!request.span().hasDelimiter()) {
            return folder.page(request.span(), request.limit(), request.includeValues());
        }
        // Only a key that needs no read is sure to stand for its folder.
        long soon = leaders.latestWallClockMillis() + READ_TIMEOUT_MILLIS;
        Set<Bytes> shown = new HashSet<>();
        List<ScannedKey> firsts = new ArrayList<>();
        for (ScannedKey item : folder.page(request.span(), Integer.MAX_VALUE, request.includeValues())
                .items()) {
            Bytes entry = request.span().folderOf(item.key()).orElse(item.key());
            if (shown.contains(entry)) {
                continue;
            } else if (firsts.size() == request.limit()) {
                return new ListPage(firsts, true);
            }
            firsts.add(item);
            if (item instanceof ListedKey listed && listed.expiresAt() > soon && !replaced.containsKey(item.key())) {
                shown.add(entry);
            }
        }
        return new ListPage(firsts, false);
    }

    /** Separates the keys that the lane can list as they are from the doubtful keys and the copies. */
    private void sortOut(StoredKeys.Found found) {
        ListPage page = found.page().withinBytes(pageBytes);
        end = page.end();
        if (request.disputed().isEmpty()) {
            replaced.keySet().stream().filter(this::isInPage).forEach(doubtful::add);
        }
        for (ScannedKey item : page.items()) {
            if (found.hasCopies() && leaderOf(item.key()) == null) {
                copies.add(item);
            } else if (!(item instanceof ListedKey listed) || hasExpired(listed)) {
                doubtful.add(item.key());
            } else if (!doubtful.contains(item.key())) {
                items.add(listed);
            }
        }
    }

    /** Most pages have no key that expires, and asking each leader for its time is slow. */
    private boolean hasExpired(ListedKey item) {
        if (item.expiresAt() != KeyState.NEVER && wallClockMillis.isEmpty()) {
            wallClockMillis = OptionalLong.of(leaders.latestWallClockMillis());
        }
        return wallClockMillis.isPresent() && item.expiresAt() <= wallClockMillis.getAsLong();
    }

    private boolean isInPage(Bytes key) {
        return request.span().contains(key)
                && end.filter(last -> request.span().order().compare(key, last) > 0)
                        .isEmpty();
    }

    /** Returns null if the lane does not list the key's partition. */
    private Leader leaderOf(Bytes key) {
        return leaders.leaderOf(map.partitionOf(key.array()));
    }

    /** Fails if the read fails, because a list must not have gaps (rule read-doubtful-keys). */
    private Future<Void> read(Bytes key) {
        Leader leader = leaderOf(key);
        if (leader == null) {
            return Future.failedFuture("the leader changed during the listing");
        } else if (request.snapshotId() == LaneQuery.ESTIMATE) {
            return Future.succeededFuture();
        } else if (replaced.containsKey(key)) {
            replaced.get(key).ifPresent(items::add);
            return Future.succeededFuture();
        }
        Operation.Action get =
                request.span().withDeleted() ? Operation.Action.Get.WITH_HISTORY : new Operation.Action.Get();
        return leader.execute(key, get, leader.leadership().nowMillis() + READ_TIMEOUT_MILLIS)
                .compose(LaneScan::rowOf)
                .onSuccess(found -> endDoubt(leader, key))
                .map(found -> found.flatMap(row -> request.span().itemOf(key, row, request.includeValues())))
                .onSuccess(present -> replaced.getOrDefault(key, present).ifPresent(items::add))
                .mapEmpty();
    }

    private static Future<Optional<Row>> rowOf(OperationOutcome outcome) {
        return outcome instanceof OperationOutcome.Found found
                ? Future.succeededFuture(found.row())
                : Future.failedFuture("a key could not be read: " + outcome);
    }

    /** The result of the read would not do, because a write of the same batch may have followed it. */
    private void endDoubt(Leader leader, Bytes key) {
        if (isCached && leaders.isUnchanged() && leader.cache().isKnown(key)) {
            folders.update(leader.leadership().partition(), key, leader.cache().knownRow(key));
        }
    }

    private Future<LanePage> respond(List<Ballot> ballots, StoredKeys.Found found) {
        // The gateway shows only the folder of such a key.
        items.replaceAll(item -> request.span().entryOf(item) == item ? item : item.withoutValue());
        items.sort(Comparator.comparing(ListedKey::key, request.span().order()));
        long evidenceBytes =
                bytesOf(copies) + doubtful.stream().mapToLong(Bytes::length).sum();
        if (request.small() && evidenceBytes + bytesOf(items) >= KeyListing.SMALL_BYTES) {
            return Future.failedFuture("the page is not small");
        } else if (request.needsMark() && snapshots.replacedKeys(request).isEmpty()) {
            return Future.failedFuture("the snapshot's mark is lost");
        }
        ListPage page = new ListPage(List.copyOf(items), false).withinBytes(pageBytes - evidenceBytes);
        return Future.succeededFuture(new LanePage(
                new LanePage.Led(ballots, page.listedKeys(), List.copyOf(doubtful), isCached, found.expiryCutoff()),
                found.hasCopies()
                        ? new LanePage.Witnessed(keptPromises(), Optional.of(copies))
                        : new LanePage.Witnessed(promises, Optional.empty()),
                page.end().or(() -> end)));
    }

    private static long bytesOf(List<? extends ScannedKey> keys) {
        return keys.stream().mapToLong(ScannedKey::bytes).sum();
    }

    /** A replica may have dropped its rows during the query, and even have rejoined (rule witness-keeps-its-rows). */
    private List<Ballot> keptPromises() {
        List<Ballot> kept = new ArrayList<>(promises.size());
        for (int i = 0; i < promises.size(); i++) {
            Ballot now = lane.usablePromise(request.witnessed().get(i));
            boolean hasRows =
                    now.isAbove(Ballot.NONE) && now.epoch() == promises.get(i).epoch();
            kept.add(hasRows ? promises.get(i) : Ballot.NONE);
        }
        return kept;
    }
}
