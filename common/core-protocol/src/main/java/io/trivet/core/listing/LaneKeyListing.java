package io.trivet.core.listing;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.sharing.SitePlan;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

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

    private final Supplier<Optional<LaneReplicas>> replicas;
    private final Scheduler scheduler;

    /** @param replicas returns empty while the lane has none */
    public LaneKeyListing(Supplier<Optional<LaneReplicas>> replicas, Scheduler scheduler) {
        this.replicas = replicas;
        this.scheduler = scheduler;
    }

    /** Lists the requested partitions that have a verified leader in this lane. The response names the others. */
    public Future<LanePage> list(LaneQuery request) {
        Map<Integer, Leader> leaders = new TreeMap<>();
        List<Integer> skippedPartitions = new ArrayList<>();
        for (int partition : request.partitions()) {
            verifiedLeader(partition)
                    .ifPresentOrElse(leader -> leaders.put(partition, leader), () -> skippedPartitions.add(partition));
        }
        if (leaders.isEmpty()) {
            return Future.succeededFuture(new LanePage(List.of(), false, skippedPartitions));
        }
        return list(replicas.get().orElseThrow(), leaders, request, request.after())
                .map(page -> new LanePage(page.items(), page.hasMore(), skippedPartitions));
    }

    private Future<ListPage> list(LaneReplicas lane, Map<Integer, Leader> leaders, LaneQuery request, Bytes after) {
        // A key that is dirty before the query may be missing or outdated in its result. A key that is dirty after the
        // query may be there with a row that is never chosen.
        NavigableSet<Bytes> dirty = dirtyKeys(leaders.values(), request.prefix(), after);
        List<Ballot> ballots = ballots(leaders.values());
        int valueBytes = request.includeValues() ? MAX_BYTES : 0;
        return lane.storage()
                .list(List.copyOf(leaders.keySet()), request.prefix(), after, request.limit(), valueBytes)
                .compose(stored -> confirmLeaderships(leaders.values(), ballots).map(stored))
                .compose(stored -> {
                    dirty.addAll(dirtyKeys(leaders.values(), request.prefix(), after));
                    return correct(stored, dirty, scheduler.wallClockMillis(), key -> read(lane, leaders, key, request))
                            .compose(page -> page.items().isEmpty() && page.hasMore()
                                    ? list(lane, leaders, request, lastKey(stored))
                                    : Future.succeededFuture(page));
                });
    }

    /** Confirms that no other leader can have written to these partitions during the query. */
    private static Future<Void> confirmLeaderships(Collection<Leader> leaders, List<Ballot> ballotsBefore) {
        return Future.all(leaders.stream()
                        .map(each -> each.confirmation().request())
                        .toList())
                .compose(confirmed -> leaders.stream().allMatch(LaneKeyListing::isVerified)
                                && ballots(leaders).equals(ballotsBefore)
                        ? Future.succeededFuture()
                        : Future.failedFuture("the leader changed during the listing"));
    }

    private static List<Ballot> ballots(Collection<Leader> leaders) {
        return leaders.stream().map(each -> each.leadership().ballot()).toList();
    }

    private static Bytes lastKey(ListPage stored) {
        return stored.items().get(stored.items().size() - 1).key();
    }

    private Optional<Leader> verifiedLeader(int partition) {
        return replicas.get().flatMap(lane -> lane.activeLeader(partition)).filter(LaneKeyListing::isVerified);
    }

    private static boolean isVerified(Leader leader) {
        return leader.leadership().isLeading() && leader.leadership().isVerified();
    }

    private static NavigableSet<Bytes> dirtyKeys(Collection<Leader> leaders, Bytes prefix, Bytes after) {
        return leaders.stream()
                .flatMap(leader -> leader.cache().dirtyKeys().stream())
                .filter(key -> key.compareTo(after) > 0 && !SitePlan.isInternal(key) && key.startsWith(prefix))
                .collect(Collectors.toCollection(TreeSet::new));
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
                .map(read -> toPage(items, stored.hasMore()));
    }

    private static ListPage toPage(List<ListedKey> items, boolean hasMore) {
        items.sort(Comparator.comparing(ListedKey::key));
        int count = 0;
        for (long bytes = 0; count < items.size() && bytes < MAX_BYTES; count++) {
            ListedKey item = items.get(count);
            bytes += item.key().length()
                    + (item.value().isPresent() ? item.size() + item.shared().length() : 0);
        }
        return new ListPage(items.subList(0, count), hasMore || count < items.size());
    }

    private Future<Optional<ListedKey>> read(
            LaneReplicas lane, Map<Integer, Leader> leaders, Bytes key, LaneQuery request) {
        return leaders.get(lane.map().orElseThrow().partitionOf(key.array()))
                .execute(key, new Operation.Action.Get(), scheduler.nowMillis() + READ_TIMEOUT_MILLIS)
                .compose(LaneKeyListing::rowOf)
                .map(found -> found.flatMap(row -> ListedKey.of(key, row, request.includeValues())));
    }

    private static Future<Optional<Row>> rowOf(OperationOutcome outcome) {
        return outcome instanceof OperationOutcome.Found found
                ? Future.succeededFuture(found.row())
                : Future.failedFuture("a key could not be read: " + outcome);
    }
}
