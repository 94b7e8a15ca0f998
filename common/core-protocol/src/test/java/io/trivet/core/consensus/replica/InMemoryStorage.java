package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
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
        return Future.succeededFuture().map(now -> rows.read(partition, keys));
    }

    @Override
    public Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit) {
        return Future.succeededFuture(rows.digest(partition, from, limit));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, KeySelection selection, int limit) {
        return Future.succeededFuture(rows.listKeys(partition, selection, limit));
    }

    @Override
    public Future<ReplicaResponse.RowPage> readRange(int partition, Bytes from, int limit) {
        return Future.succeededFuture().map(now -> rows.readRange(partition, from, limit));
    }

    @Override
    public Future<Long> settle(int partition, long position) {
        return Future.succeededFuture(rows.settle(partition, position));
    }

    @Override
    public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
        return Future.succeededFuture(rows.earliestExpiries(partition, prefixes, limit));
    }

    @Override
    public Future<ListPage> listRows(int partition, KeySpan span, int limit) {
        return Future.succeededFuture(rows.listRows(partition, span, limit));
    }

    @Override
    public Future<ListPage> list(
            List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
        return Future.succeededFuture(rows).map(all -> all.list(partitions, witnessed, span, limit, valueBytes));
    }

    @Override
    public Future<Void> saveMap(ClusterMap map) {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> checkFence() {
        return Future.succeededFuture();
    }
}
