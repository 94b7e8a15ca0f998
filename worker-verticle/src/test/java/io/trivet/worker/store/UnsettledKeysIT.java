package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse.KeyPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.fixture.Waits;
import io.trivet.worker.store.connection.StoreSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the keys that stay unsettled for long, or across a restart. The storage contract covers the others. */
@ExtendWith(SharedPostgresExtension.class)
class UnsettledKeysIT {
    private static final int P = 1;

    private static KeyPage page(EventLoopStore store) {
        return await(store.listKeys(P, new KeySelection.Unsettled(Bytes.EMPTY), 10));
    }

    private static List<String> keys(EventLoopStore store) {
        return page(store).keys().stream().map(row -> row.key().text()).toList();
    }

    @Test
    void onlyKeysThatAreNotSettledInTimeGetAnEntry(TestDatabase database) {
        EventLoopStore store = database.start().connect();
        await(store.commit(write(P, entry("settled", 1, 1, "v"))));
        await(store.settle(P, await(store.settle(P, 0))));
        await(store.commit(write(P, entry("late", 1, 1, "v"))));

        Waits.within(Duration.ofMinutes(1))
                .until(() -> database.sql("select from written_keys where keys <> '{}'")
                        .isEmpty());
        assertEquals(1, database.sql("select from unsettled").size());
        assertEquals(List.of("late"), keys(store));

        await(store.settle(P, await(store.settle(P, 0))));
        assertEquals(List.of(), keys(store));
        database.await("select 1 where not exists (select from unsettled)");
    }

    @Test
    void aWorkerWithMoreLanesKeepsTheKeysAndThePositions(TestDatabase database) {
        EventLoopStore store = database.start(1, RowLogTest.WITHOUT_CHECKPOINTS).connect();
        await(store.commit(write(P, entry("early", 1, 1, "v"))));
        long position = await(store.settle(P, 0));
        for (int step = 1; step < 5; step++) {
            await(store.commit(write(P, entry("logged", 1, step, "v"))));
        }

        TestDatabase.WorkerRun next = database.start(2, StoreSettings.DEFAULT);
        store = next.connect(P, next.startState().lineage());
        assertEquals(List.of("early", "logged"), keys(store));
        assertTrue(await(store.settle(P, 0)) > position);
        await(store.settle(P, position));
        assertEquals(List.of("logged"), keys(store));
    }

    @Test
    void tooManyEntriesBecomeOneForAllKeys(TestDatabase database) {
        EventLoopStore store = database.start().connect();
        database.sql(
                "insert into unsettled select nextval('positions'), 1, int4send(i) from generate_series(0, $1::int) i",
                UnsettledKeys.MAX_ENTRIES);
        assertEquals(KeyPage.ALL_UNSETTLED, page(store), "each page would read all these entries");
        Row.Entry[] rows =
                IntStream.range(0, 100).mapToObj(i -> entry("k" + i, 1, 1, "v")).toArray(Row.Entry[]::new);
        IntStream.rangeClosed(0, UnsettledKeys.MAX_ENTRIES / rows.length)
                .mapToObj(i -> store.commit(write(P, rows)))
                .toList()
                .forEach(Waits::await);

        database.await("select 1 from unsettled having count(*) = 1");
        assertEquals(KeyPage.ALL_UNSETTLED, page(store));
        await(store.settle(P, await(store.settle(P, 0))));
        assertEquals(List.of(), keys(store));
    }
}
