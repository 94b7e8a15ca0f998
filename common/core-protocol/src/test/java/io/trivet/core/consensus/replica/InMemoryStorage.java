package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A storage in memory whose calls complete immediately. */
public final class InMemoryStorage implements ReplicaStorage {
    private final InMemoryRows rows;

    public InMemoryStorage(InMemoryRows rows) {
        this.rows = rows;
    }

    @Override
    public Future<Map<Integer, AcceptorState>> recover() {
        return Future.succeededFuture(rows.recover(partition -> true));
    }

    @Override
    public Future<CommitResult> commit(Write write) {
        return Future.succeededFuture(rows.apply(write));
    }

    @Override
    public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
        return Future.succeededFuture(rows.read(partition, keys));
    }

    @Override
    public Future<List<Long>> digests(int partition) {
        return Future.succeededFuture(rows.digests(partition));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, int bucket, Bytes after, int limit) {
        return Future.succeededFuture(rows.listKeys(partition, bucket, after, limit));
    }

    @Override
    public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
        return Future.succeededFuture(rows.earliestExpiries(partition, prefixes, limit));
    }

    @Override
    public Future<ListPage> list(List<Integer> partitions, Bytes prefix, Bytes after, int limit, long valueBytes) {
        return Future.succeededFuture(rows.list(partitions, prefix, after, limit, valueBytes));
    }

    @Override
    public Future<Void> checkFence() {
        return Future.succeededFuture();
    }
}
