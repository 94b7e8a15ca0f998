package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Row;
import io.trivet.core.data.TestRows;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreSettings;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The cleanup deletes the old rows of cleared partitions, and no other rows. */
@ExtendWith(SharedPostgresExtension.class)
class DroppedRowCleanupIT {
    private static final int P = 4;
    private static final String LEFT = "select 1 where (select count(*) from rows) = ";
    private static final StoreSettings SMALL_PAGES = new StoreSettings(
            6, 256, 1 << 20, 10, 10, 15_000, StoreSettings.Database.DEFAULT, StoreSettings.DEFAULT.log());

    private TestDatabase database;

    @BeforeEach
    void use(TestDatabase shared) {
        database = shared;
    }

    private static void fill(EventLoopStore store, int partition, int rows) {
        Row.Entry[] entries = new Row.Entry[rows];
        for (int i = 0; i < rows; i++) {
            entries[i] = entry("key-" + i, 1, 1, "v");
        }
        await(store.commit(write(partition, entries)));
    }

    private static void clear(EventLoopStore store, int partition) {
        await(store.commit(ReplicaStorage.Write.acceptorState(partition, TestRows.promised(3), true)));
    }

    @Test
    void deletesOldRowsPageByPage() {
        EventLoopStore store = database.start(1, SMALL_PAGES).connect();
        fill(store, P, 35);
        fill(store, P + 1, 5);
        clear(store, P);
        fill(store, P, 3);
        assertEquals(8, database.keys().size());
        database.await(LEFT + 8);
        clear(store, P);
        fill(store, P, 1);
        database.await(LEFT + 6);
        assertEquals(6, database.keys().size());
    }

    @Test
    void resumesAfterARestart() {
        WorkerRun first = database.start(1, SMALL_PAGES);
        EventLoopStore store = first.connect();
        fill(store, P, 100);
        fill(store, P + 1, 5);
        clear(store, P);
        await(store.close());
        EventLoopStore next = database.start(1, SMALL_PAGES).connect();
        database.await(LEFT + 5);
        fill(next, P, 2);
        assertEquals(List.of("key-0", "key-1"), database.keys().subList(0, 2));
    }
}
