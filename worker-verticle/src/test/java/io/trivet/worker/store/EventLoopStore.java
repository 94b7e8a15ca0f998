package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Forwards calls from the test thread to the store's event loop. */
record EventLoopStore(StoreTestLoop loop, PostgresStore store) implements ReplicaStorage {
    @Override
    public Future<Map<Integer, AcceptorState>> recover() {
        return loop.onLoop(store::recover);
    }

    @Override
    public Future<CommitResult> commit(Write write) {
        return loop.onLoop(() -> store.commit(write));
    }

    @Override
    public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
        return loop.onLoop(() -> store.read(partition, keys));
    }

    @Override
    public Future<Optional<RowStamp>> readStamp(int partition, Bytes key) {
        return loop.onLoop(() -> store.readStamp(partition, key));
    }

    @Override
    public Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit) {
        return loop.onLoop(() -> store.digest(partition, from, limit));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, KeySelection selection, int limit) {
        return loop.onLoop(() -> store.listKeys(partition, selection, limit));
    }

    @Override
    public Future<ReplicaResponse.RowPage> readRange(int partition, Bytes from, int limit) {
        return loop.onLoop(() -> store.readRange(partition, from, limit));
    }

    @Override
    public Future<Long> settle(int partition, long position) {
        return loop.onLoop(() -> store.settle(partition, position));
    }

    @Override
    public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
        return loop.onLoop(() -> store.earliestExpiries(partition, prefixes, limit));
    }

    @Override
    public Future<Void> saveMap(ClusterMap map) {
        return loop.onLoop(() -> store.saveMap(map));
    }

    @Override
    public Future<Void> checkFence() {
        return loop.onLoop(store::checkFence);
    }

    Future<ListPage> list(List<Integer> partitions, Bytes prefix, Bytes after, int limit) {
        return list(partitions, List.of(), KeySpan.of(prefix, after), limit, 0);
    }

    @Override
    public Future<ListPage> listRows(int partition, KeySpan span, int limit) {
        return loop.onLoop(() -> store.listRows(partition, span, limit));
    }

    @Override
    public Future<ListPage> list(
            List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
        return loop.onLoop(() -> store.list(partitions, witnessed, span, limit, valueBytes));
    }

    Future<ListPage> listUnexpired(List<Integer> partitions, Bytes after, int limit, boolean values) {
        return loop.onLoop(() -> store.listUnexpired(partitions, after, limit, values));
    }

    Future<Void> saveLastSeen(Optional<ClusterMap> map, List<DatabaseLineage> seen) {
        return loop.onLoop(() -> store.saveLastSeen(map, seen));
    }

    Future<Void> close() {
        return loop.onLoop(store::close);
    }
}
