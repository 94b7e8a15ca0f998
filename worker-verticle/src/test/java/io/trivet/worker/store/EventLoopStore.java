package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.Row;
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
    public Future<List<Long>> digests(int partition) {
        return loop.onLoop(() -> store.digests(partition));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, int bucket, Bytes after, int limit) {
        return loop.onLoop(() -> store.listKeys(partition, bucket, after, limit));
    }

    @Override
    public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
        return loop.onLoop(() -> store.earliestExpiries(partition, prefixes, limit));
    }

    @Override
    public Future<Void> checkFence() {
        return loop.onLoop(store::checkFence);
    }

    Future<ListPage> list(List<Integer> partitions, Bytes prefix, Bytes after, int limit) {
        return list(partitions, prefix, after, limit, 0);
    }

    @Override
    public Future<ListPage> list(List<Integer> partitions, Bytes prefix, Bytes after, int limit, long valueBytes) {
        return loop.onLoop(() -> store.list(partitions, prefix, after, limit, valueBytes));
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
