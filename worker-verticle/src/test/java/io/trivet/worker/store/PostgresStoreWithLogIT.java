package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.StorageScanContract;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TestRows;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the storage contract with keys that are already hot, so that their rows go to the log. */
@ExtendWith(SharedPostgresExtension.class)
class PostgresStoreWithLogIT extends StorageScanContract {

    private EventLoopStore store;

    @BeforeEach
    void connect(TestDatabase database) {
        store = database.start(1, RowLogTest.WITHOUT_CHECKPOINTS).connect();
    }

    /** Precedes each write with two writes of the lowest stamp. */
    @Override
    protected ReplicaStorage store() {
        return (ReplicaStorage) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ReplicaStorage.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("commit")) {
                        makeHot((ReplicaStorage.Write) arguments[0]);
                    }
                    return method.invoke(store, arguments);
                });
    }

    private void makeHot(ReplicaStorage.Write write) {
        Row lowest =
                new Row(RowStamp.NONE, TestRows.entry("", 1, 1, "lowest").row().state());
        List<Row.Entry> rows = write.rows().stream()
                .map(entry -> new Row.Entry(entry.key(), lowest))
                .toList();
        for (int i = 0; i < 2; i++) {
            await(store.commit(ReplicaStorage.Write.rows(write.partition(), Optional.empty(), rows)));
        }
    }
}
