package io.trivet.worker;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.message.RpcResponse.KeyPage;
import io.trivet.transport.message.RpcResponse.ListedKey;
import io.trivet.worker.store.PostgresStore;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Lists the keys of the partitions that a lane leads. It also shows the raw contents of the lane's store.
 *
 * <p>A verified leader has every key either in its database or, not yet written, in its cache. The listing collects
 * these keys and reads each like a client's GET, so each item is linearizable. The absence of other keys is
 * linearizable too, because the leadership is confirmed after the database query.
 */
final class LaneKeyListing {
    private static final long READ_TIMEOUT_MILLIS = 5_000;
    private static final int NO_GATEWAY = 0;

    private final Lane lane;
    private final Scheduler scheduler;

    LaneKeyListing(Lane lane, Scheduler scheduler) {
        this.lane = lane;
        this.scheduler = scheduler;
    }

    /** Lists the requested partitions that have a verified leader in this lane. The response names the others. */
    Future<KeyPage> list(RpcRequest.ListKeys request) {
        Map<Integer, Leader> leaders = new TreeMap<>();
        List<Integer> skippedPartitions = new ArrayList<>();
        for (int partition : request.partitions()) {
            verifiedLeader(partition)
                    .ifPresentOrElse(leader -> leaders.put(partition, leader), () -> skippedPartitions.add(partition));
        }
        if (leaders.isEmpty()) {
            return Future.succeededFuture(new KeyPage(List.of(), false, skippedPartitions));
        }
        PageBuilder page = new PageBuilder(request.limit(), request.includeValues(), skippedPartitions);
        return store().compose(store -> list(store, page, leaders, request));
    }

    private Future<KeyPage> list(
            PostgresStore store, PageBuilder page, Map<Integer, Leader> leaders, RpcRequest.ListKeys request) {
        // Collect unwritten keys both before and after the query. A key that is written during the query would
        // otherwise be missed in both places, and a deleted key may be recreated.
        SortedMap<Bytes, Leader> unwritten = unwrittenKeys(leaders, request);
        return store.list(List.copyOf(leaders.keySet()), request.prefix(), request.after(), request.limit())
                .compose(stored -> confirmLeaderships(leaders.values()).map(stored))
                .onSuccess(stored -> unwritten.putAll(unwrittenKeys(leaders, request)))
                .compose(stored -> fill(
                                page, candidateKeys(stored, unwritten, leaders), sizes(stored), stored.hasMore())
                        .compose(listed -> listed.items().isEmpty() && listed.hasMore()
                                ? list(new RpcRequest.ListKeys(
                                        request.partitions(),
                                        request.prefix(),
                                        lastKey(stored),
                                        request.limit(),
                                        request.includeValues()))
                                : Future.succeededFuture(listed)));
    }

    /** Confirms that no other leader can have written to these partitions during the query. */
    private static Future<Void> confirmLeaderships(Collection<Leader> leaders) {
        return Future.all(leaders.stream().map(Leader::confirmLeadership).toList())
                .compose(confirmed -> leaders.stream().allMatch(LaneKeyListing::isVerified)
                        ? Future.succeededFuture()
                        : Future.failedFuture("the leader changed during the listing"));
    }

    private static Bytes lastKey(PostgresStore.ListPage stored) {
        return stored.items().get(stored.items().size() - 1).key();
    }

    private Optional<Leader> verifiedLeader(int partition) {
        return lane.replicas()
                .flatMap(replicas -> replicas.activeLeader(partition))
                .filter(LaneKeyListing::isVerified);
    }

    private static boolean isVerified(Leader leader) {
        return leader.isLeading() && leader.isVerified();
    }

    private static SortedMap<Bytes, Leader> unwrittenKeys(Map<Integer, Leader> leaders, RpcRequest.ListKeys request) {
        SortedMap<Bytes, Leader> keys = new TreeMap<>();
        leaders.values()
                .forEach(leader -> leader.cache().dirtyKeys().stream()
                        .filter(key -> key.compareTo(request.after()) > 0 && !key.equals(PurgeWatermark.KEY))
                        .filter(key -> key.startsWith(request.prefix()))
                        .forEach(key -> keys.put(key, leader)));
        return keys;
    }

    /** Merges stored and unwritten keys, up to the last key that the query covered. */
    private SortedMap<Bytes, Leader> candidateKeys(
            PostgresStore.ListPage stored, SortedMap<Bytes, Leader> unwritten, Map<Integer, Leader> leaders) {
        SortedMap<Bytes, Leader> keys = new TreeMap<>(unwritten);
        ClusterMap map = lane.map().orElseThrow();
        stored.items()
                .forEach(item -> keys.put(
                        item.key(), leaders.get(map.partitionOf(item.key().array()))));
        return stored.hasMore() ? upToLast(keys, stored) : keys;
    }

    private static SortedMap<Bytes, Leader> upToLast(SortedMap<Bytes, Leader> keys, PostgresStore.ListPage stored) {
        SortedMap<Bytes, Leader> covered = new TreeMap<>(keys);
        Bytes last = lastKey(stored);
        covered.keySet().removeIf(key -> key.compareTo(last) > 0);
        return covered;
    }

    private static Map<Bytes, Integer> sizes(PostgresStore.ListPage stored) {
        Map<Bytes, Integer> sizes = new HashMap<>();
        stored.items().forEach(item -> sizes.put(item.key(), item.size()));
        return sizes;
    }

    /** Reads the keys in small batches, because a read loads the value even if the listing omits it. */
    private Future<KeyPage> fill(
            PageBuilder page, SortedMap<Bytes, Leader> keys, Map<Bytes, Integer> sizes, boolean more) {
        if (keys.isEmpty() || page.isFull()) {
            return Future.succeededFuture(page.build(more || !keys.isEmpty()));
        }
        int count = PageBuilder.batchSize(keys.keySet(), sizes);
        SortedMap<Bytes, Leader> batch = new TreeMap<>();
        SortedMap<Bytes, Leader> rest = new TreeMap<>();
        keys.forEach((key, leader) -> (batch.size() < count ? batch : rest).put(key, leader));
        return readAll(batch).compose(rows -> {
            page.add(rows);
            return fill(page, rest, sizes, more);
        });
    }

    /** Reads the keys through their leaders. Fails if any read fails, because a listing must not have gaps. */
    private Future<SortedMap<Bytes, Optional<Row>>> readAll(SortedMap<Bytes, Leader> keys) {
        SortedMap<Bytes, Optional<Row>> rows = new TreeMap<>();
        List<Future<Void>> reads = new ArrayList<>();
        for (Map.Entry<Bytes, Leader> key : keys.entrySet()) {
            reads.add(key.getValue()
                    .execute(readRequest(key.getKey()))
                    .compose(LaneKeyListing::rowOf)
                    .onSuccess(row -> rows.put(key.getKey(), row))
                    .mapEmpty());
        }
        return Future.all(reads).map(all -> rows);
    }

    private OperationRequest readRequest(Bytes key) {
        Operation read = new Operation(
                OperationId.NONE, key, new Operation.Action.Get(), Precondition.NONE, 0, NO_GATEWAY, OperationId.NONE);
        return new OperationRequest(0, read, false, false, scheduler.nowMillis() + READ_TIMEOUT_MILLIS, 0);
    }

    private static Future<Optional<Row>> rowOf(OperationResponse response) {
        return response.outcome() instanceof OperationOutcome.Found found
                ? Future.succeededFuture(found.row())
                : Future.failedFuture("a key could not be read: " + response.outcome());
    }

    /** Reads this worker's own row, which may be stale or not chosen. */
    Future<Optional<Row>> readStored(RpcRequest.GetStoredRow request) {
        return store().compose(store -> store.read(request.partition(), List.of(request.key())))
                .map(rows -> rows.get(0));
    }

    /** Lists this worker's own rows in all partitions that the cluster map assigns to this lane. */
    Future<KeyPage> listStored(RpcRequest.ListStoredKeys request) {
        return store().compose(store ->
                        store.listUnexpired(partitions(), request.after(), request.limit(), request.includeValues()))
                .map(stored -> new RpcResponse.KeyPage(stored.items(), stored.hasMore(), List.of()));
    }

    private List<Integer> partitions() {
        return lane.map().stream()
                .flatMap(map -> IntStream.range(0, map.partitions().size())
                        .filter(lane::owns)
                        .filter(partition -> map.config(partition).isReplica(lane.workerNumber()))
                        .boxed())
                .toList();
    }

    private Future<PostgresStore> store() {
        return lane.store()
                .filter(store -> lane.replicas().isPresent())
                .map(Future::succeededFuture)
                .orElseGet(() -> Future.failedFuture(lane.problem()));
    }

    /**
     * Collects one page in key order, without gaps. The page may exceed the item limit by a few items, and the byte
     * limit by one value.
     */
    static final class PageBuilder {
        private static final int MAX_BATCH_KEYS = 32;
        /** Keeps the response small enough for an ordinary RPC message. */
        private static final int MAX_BYTES = 512 << 10;

        private final int limit;
        private final boolean withValues;
        private final List<Integer> skippedPartitions;
        private final List<ListedKey> items = new ArrayList<>();
        private int bytes;
        private boolean truncated;

        PageBuilder(int limit, boolean withValues, List<Integer> skippedPartitions) {
            this.limit = limit;
            this.withValues = withValues;
            this.skippedPartitions = skippedPartitions;
        }

        /**
         * Returns how many of the keys to read together, at least one.
         *
         * @param sizes the sizes of the values that are in the database
         */
        static int batchSize(Collection<Bytes> keys, Map<Bytes, Integer> sizes) {
            int count = 0;
            long bytes = 0;
            for (Bytes key : keys) {
                bytes += sizes.getOrDefault(key, 0);
                if (count == MAX_BATCH_KEYS || count > 0 && bytes > MAX_BYTES) {
                    break;
                }
                count++;
            }
            return count;
        }

        /** Skips tombstones and absent keys. */
        void add(SortedMap<Bytes, Optional<Row>> rows) {
            rows.forEach((key, row) -> row.ifPresent(present -> add(key, present)));
        }

        private void add(Bytes key, Row row) {
            truncated |= bytes >= MAX_BYTES;
            if (!truncated && row.state().content() instanceof KeyState.Content.Value value) {
                items.add(ListedKey.of(key, row.state(), value, withValues));
                bytes += key.length() + (withValues ? value.bytes().length() : 0);
            }
        }

        boolean isFull() {
            return items.size() >= limit || bytes >= MAX_BYTES;
        }

        KeyPage build(boolean more) {
            return new KeyPage(items, more || truncated, skippedPartitions);
        }
    }
}
