package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.pgclient.PgConnection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how a worker builds the index for lists while it serves. */
@ExtendWith(SharedPostgresExtension.class)
class ListIndexTest {

    @Test
    void aRestartFinishesAnInterruptedBuild(TestDatabase database) {
        TestDatabase.WorkerRun first = database.start();
        EventLoopStore store = first.connect();
        PgConnection older = database.session();
        database.sql(older, "begin isolation level repeatable read; select from rows");
        first.loop().onLoop(() -> first.database().maintainListIndex(Long.MAX_VALUE));
        database.await("select from pg_stat_progress_create_index where phase like '%old snapshots'");

        await(store.commit(write(0, entry("a", 1, 1, "v"))));
        assertEquals(1, countKeys(store), "the build blocks neither writes nor lists");
        TestDatabase.WorkerRun second = database.start();
        database.sql(older, "commit");
        assertEquals(List.of("rows_by_key_unused"), indexes(database));

        assertEquals(1, countKeys(second.withListIndex().connect()));
        assertEquals(List.of("rows_by_key_1"), indexes(database));
    }

    @Test
    void anotherNumberOfLanesReplacesTheIndex(TestDatabase database) {
        await(database.start().withListIndex().connect().commit(write(0, entry("a", 1, 1, "v"))));

        assertEquals(
                1,
                countKeys(
                        database.start(3, StoreSettings.DEFAULT).withListIndex().connect()));
        assertEquals(List.of("rows_by_key_3"), indexes(database));
    }

    /** An index that is not ready misses writes, as if an old page had come back. */
    @Test
    void theScrubReplacesAnIndexThatLacksAKey(TestDatabase database) {
        EventLoopStore store = database.start().withListIndex().connect();
        await(store.commit(write(0, entry("a", 1, 1, "v"))));
        store.loop().get(() -> store.store().checkIndexes(0, Bytes.EMPTY, 10));
        String setReady = "update pg_index set indisready = $1 where indexrelid = 'rows_by_key_1'::regclass";
        database.sql(setReady, false);
        await(store.commit(write(0, entry("b", 1, 1, "v"))));
        database.sql(setReady, true);
        assertEquals(1, countKeys(store));

        store.loop().get(() -> store.store().checkIndexes(0, Bytes.EMPTY, 10));

        assertEquals(2, countKeys(store), "without the index");
        assertEquals(2, countKeys(database.start().withListIndex().connect()), "with a new index");
    }

    /** PostgreSQL reads up to one page for each row of its sample. */
    @Test
    void theIndexKeepsAnAnalysisSmall(TestDatabase database) {
        database.start().withListIndex();
        database.sql("insert into rows select 0, 0, 1, 1, 1, 0, null, int4send(n), '' from generate_series(1, 2000) n");
        List<String> messages = new CopyOnWriteArrayList<>();
        PgConnection session = database.session(Map.of()).noticeHandler(notice -> messages.add(notice.getMessage()));
        database.sql(session, "analyze verbose rows");
        assertTrue(messages.toString().contains(" 1500 rows in sample"), messages.toString());
    }

    @Test
    void aFullDiskGetsNoIndex(TestDatabase database) {
        TestDatabase.WorkerRun worker = database.start();

        worker.loop().get(() -> worker.database().maintainListIndex(1_000).otherwiseEmpty());

        assertEquals(List.of(), indexes(database));
    }

    private static int countKeys(EventLoopStore store) {
        return await(store.list(List.of(0), Bytes.EMPTY, Bytes.EMPTY, 10))
                .items()
                .size();
    }

    private static List<String> indexes(TestDatabase database) {
        return database.sql("select indexname::text from pg_indexes where indexname like 'rows_by_key%'").stream()
                .map(row -> row.getString(0))
                .toList();
    }
}
