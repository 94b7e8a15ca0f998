package io.trivet.worker;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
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
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Lists what a lane has. Once a partition is verified its leader's own database holds every key, but for those in
 * memory that are not written there yet. Each key is then read as any client would read it: each is linearizable by
 * itself, and so is the absence of others, because the leadership is confirmed after the database was asked.
 */
final class LaneKeyListing {
    private final Lane lane;
    private final LaneReads reads;

    LaneKeyListing(Lane lane, LaneReads reads) {
        this.lane = lane;
        this.reads = reads;
    }

    // ---------------------------------------------------------------- what the leaders here know

    /** Of those partitions that this lane leads and has verified; the others are named. */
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
        // Noted before the database is asked and after: what is written meanwhile would be found in neither, and what
        // is deleted meanwhile may come back.
        SortedMap<Bytes, Leader> unwritten = unwrittenKeys(leaders, request);
        return store.list(List.copyOf(leaders.keySet()), request.prefix(), request.after(), request.limit())
                .compose(stored -> confirmLeaderships(leaders.values()).map(stored))
                .onSuccess(stored -> unwritten.putAll(unwrittenKeys(leaders, request)))
                .compose(stored -> fill(page, candidateKeys(stored, unwritten, leaders), sizes(stored), stored.more())
                        .compose(listed -> listed.items().isEmpty() && listed.hasMore()
                                ? list(new RpcRequest.ListKeys(
                                        request.partitions(),
                                        request.prefix(),
                                        lastKey(stored),
                                        request.limit(),
                                        request.includeValues()))
                                : Future.succeededFuture(listed)));
    }

    /** That nobody else led while the database was asked, and might have written there. */
    private static Future<Void> confirmLeaderships(Collection<Leader> leaders) {
        return Future.all(leaders.stream().map(Leader::confirmLeadership).toList())
                .compose(confirmed -> leaders.stream().allMatch(LaneKeyListing::isVerified)
                        ? Future.succeededFuture()
                        : Future.failedFuture("a leadership ended meanwhile"));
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
                        .filter(key -> startsWith(key, request.prefix()))
                        .forEach(key -> keys.put(key, leader)));
        return keys;
    }

    /** What the database has, and what is in memory only; up to where the database was read. */
    private SortedMap<Bytes, Leader> candidateKeys(
            PostgresStore.ListPage stored, SortedMap<Bytes, Leader> unwritten, Map<Integer, Leader> leaders) {
        SortedMap<Bytes, Leader> keys = new TreeMap<>(unwritten);
        ClusterMap map = lane.map().orElseThrow();
        stored.items()
                .forEach(item -> keys.put(
                        item.key(), leaders.get(map.partitionOf(item.key().array()))));
        return stored.more() ? upToLast(keys, stored) : keys;
    }

    private static SortedMap<Bytes, Leader> upToLast(SortedMap<Bytes, Leader> keys, PostgresStore.ListPage stored) {
        SortedMap<Bytes, Leader> covered = new TreeMap<>(keys);
        Bytes last = lastKey(stored);
        covered.keySet().removeIf(key -> key.compareTo(last) > 0);
        return covered;
    }

    private static boolean startsWith(Bytes key, Bytes prefix) {
        return key.length() >= prefix.length()
                && Arrays.equals(key.array(), 0, prefix.length(), prefix.array(), 0, prefix.length());
    }

    private static Map<Bytes, Integer> sizes(PostgresStore.ListPage stored) {
        Map<Bytes, Integer> sizes = new HashMap<>();
        stored.items().forEach(item -> sizes.put(item.key(), item.size()));
        return sizes;
    }

    /** A few keys at a time, and few bytes: whole rows are read, whether or not their values are wanted. */
    private Future<KeyPage> fill(
            PageBuilder page, SortedMap<Bytes, Leader> keys, Map<Bytes, Integer> sizes, boolean more) {
        if (keys.isEmpty() || page.isFull()) {
            return Future.succeededFuture(page.build(more || !keys.isEmpty()));
        }
        int count = PageBuilder.batchSize(keys.keySet(), sizes);
        SortedMap<Bytes, Leader> batch = new TreeMap<>();
        SortedMap<Bytes, Leader> rest = new TreeMap<>();
        keys.forEach((key, leader) -> (batch.size() < count ? batch : rest).put(key, leader));
        return reads.readAll(batch).compose(rows -> {
            page.add(rows);
            return fill(page, rest, sizes, more);
        });
    }

    // ---------------------------------------------------------------- whatever is stored

    /** Chosen or not. */
    Future<Optional<Row>> readStored(RpcRequest.GetStoredRow request) {
        return store().compose(store -> store.read(request.partition(), List.of(request.key())))
                .map(rows -> rows.get(0));
    }

    /** Of all partitions that this worker has in this lane by its map. */
    Future<KeyPage> listStored(RpcRequest.ListStoredKeys request) {
        return store().compose(store ->
                        store.listUnexpired(partitions(), request.after(), request.limit(), request.includeValues()))
                .map(stored -> new RpcResponse.KeyPage(stored.items(), stored.more(), List.of()));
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
     * A page that is being filled, in key order. It may end with some items more than were asked for, not with a hole;
     * where values are long, one of them may be too much, and no more than that.
     */
    static final class PageBuilder {
        /** Keys looked at in one go, if their values are short. */
        private static final int MAX_BATCH_KEYS = 32;
        /** No more is read from here on, so that an answer stays a message of ordinary size. */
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
         * How many of these keys to look at in one go: at least one, and a message of ordinary size at most.
         *
         * @param sizes of their values, as far as the database knows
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

        /** Adds what holds a value. */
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
