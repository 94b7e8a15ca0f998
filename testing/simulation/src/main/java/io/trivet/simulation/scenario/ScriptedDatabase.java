package io.trivet.simulation.scenario;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.simulation.world.SimStoreOptions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Stores rows without latency. Each new connection fences off the previous ones. */
final class ScriptedDatabase {
    private final InMemoryRows rows;
    private int fence;
    private Runnable beforeList = () -> {};
    private Runnable afterList = () -> {};

    ScriptedDatabase(InMemoryRows rows) {
        this.rows = rows;
    }

    ReplicaStorage connect(
            boolean checksFenceOnConfirm, BiConsumer<ReplicaStorage.Write, ReplicaStorage.CommitResult> onCommit) {
        return new Connection(++fence, checksFenceOnConfirm, onCommit);
    }

    /** Lets a script act while the query of a list is on its way, and while its result is. */
    void aroundLists(Runnable before, Runnable after) {
        beforeList = before;
        afterList = after;
    }

    InMemoryRows rows() {
        return rows;
    }

    void force(Row.Entry entry) {
        rows.apply(ReplicaStorage.Write.rows(0, Optional.empty(), List.of(entry)));
    }

    private final class Connection implements ReplicaStorage {
        private final int ownFence;
        private final boolean checksFenceOnConfirm;
        private final BiConsumer<Write, CommitResult> onCommit;

        Connection(int ownFence, boolean checksFenceOnConfirm, BiConsumer<Write, CommitResult> onCommit) {
            this.ownFence = ownFence;
            this.checksFenceOnConfirm = checksFenceOnConfirm;
            this.onCommit = onCommit;
        }

        private <T> Future<T> fenced(Supplier<T> body) {
            return ownFence == fence
                    ? Future.succeededFuture(body).map(Supplier::get)
                    : Future.failedFuture("fenced by a newer connection");
        }

        @Override
        public Future<Map<Integer, AcceptorState>> recover() {
            return fenced(() -> rows.recover(partition -> true));
        }

        @Override
        public Future<CommitResult> commit(Write write) {
            Supplier<CommitResult> apply = () -> {
                CommitResult committed = rows.apply(write);
                onCommit.accept(write, committed);
                return committed;
            };
            return SimStoreOptions.defaults(1).fenceOnCommit() ? fenced(apply) : Future.succeededFuture(apply.get());
        }

        @Override
        public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
            return fenced(() -> rows.read(partition, keys));
        }

        @Override
        public Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit) {
            return fenced(() -> rows.digest(partition, from, limit));
        }

        @Override
        public Future<ReplicaResponse.KeyPage> listKeys(int partition, KeySelection selection, int limit) {
            return fenced(() -> rows.listKeys(partition, selection, limit));
        }

        @Override
        public Future<ReplicaResponse.RowPage> readRange(int partition, Bytes from, int limit) {
            return fenced(() -> rows.readRange(partition, from, limit));
        }

        @Override
        public Future<Long> settle(int partition, long position) {
            return fenced(() -> rows.settle(partition, position));
        }

        @Override
        public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
            return fenced(() -> rows.earliestExpiries(partition, prefixes, limit));
        }

        @Override
        public Future<ListPage> listRows(int partition, KeySpan span, int limit) {
            return fenced(() -> rows.listRows(partition, span, limit));
        }

        @Override
        public Future<ListPage> list(
                List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
            beforeList.run();
            return fenced(() -> rows.list(partitions, witnessed, span, limit, valueBytes))
                    .andThen(listed -> afterList.run());
        }

        @Override
        public Future<Void> saveMap(ClusterMap map) {
            return fenced(() -> null);
        }

        @Override
        public Future<Void> checkFence() {
            return checksFenceOnConfirm ? fenced(() -> null) : Future.succeededFuture();
        }
    }
}
