package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.worker.store.connection.PostgresConnections;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An open snapshot keeps all dead rows. The statements of a lane must not read them. */
@ExtendWith(SharedPostgresExtension.class)
class LongTransactionIT {
    private static final int MAX_PAGES = 30;

    private TestDatabase database;
    private TestDatabase.WorkerRun worker;
    private PgConnection session;

    @BeforeEach
    void openASnapshot(TestDatabase shared) {
        database = shared;
        worker = database.start(1, RowLogTest.WITHOUT_CHECKPOINTS);
        session = database.session(PostgresConnections.SESSION_SETTINGS);
        database.sql(database.session(), "begin isolation level repeatable read; select from node");
    }

    /** Has the same effect on the fence as this number of commits. */
    private void countCommits(int commits) {
        database.sql(session, """
                do $$ declare place tid := (select ctid from fences); begin
                  for i in 1..%d loop
                    update fences set beat = beat + 1 where ctid = place returning ctid into place;
                  end loop;
                end $$""".formatted(commits));
    }

    private void assertReadsFewPages(String table, Runnable statement) {
        String pages = "select pg_stat_get_xact_blocks_fetched('" + table + "'::regclass)";
        database.sql(session, "begin");
        long before = database.sql(session, pages).get(0).getLong(0);
        statement.run();
        long read = database.sql(session, pages).get(0).getLong(0) - before;
        database.sql(session, "commit");
        assertTrue(read > 0 && read <= MAX_PAGES, read + " pages of the table " + table + " were read");
    }

    private void assertFindsTheFence(String sql, Tuple parameters) {
        assertReadsFewPages(
                "fences",
                () -> assertEquals(
                        1, await(session.preparedQuery(sql).execute(parameters)).size()));
    }

    @Test
    void readsAndWritesSkipOldVersionsOfTheFence() {
        countCommits(20_000);

        assertFindsTheFence(new Fence.Check().sql(), Tuple.of(0, 1L));
        assertFindsTheFence(Fence.WRITE_GUARD + " select beat from f", Tuple.of(0, 1L, 20_000L));
    }

    @Test
    void aRestartKeepsOneFenceForEachLane() {
        countCommits(1_024);

        await(database.start().connect().commit(write(1, RowLogTest.hotRow("hot", 1, "v"))));

        assertEquals(1, database.sql("select from fences").size());
    }

    @Test
    void checkpointsAndRecoverySkipDeletedRecords() {
        countCommits(1_022);
        database.sql("insert into log select 0, n, repeat('x', 4000)::bytea, 0 from generate_series(1, 1000) as n");
        LogTable log = new LogTable(0, session::preparedQuery);
        await(log.deleteUpTo(1_000));
        assertReadsFewPages("log", () -> {
            database.sql(session, "insert into log values (0, 1001, '', 0)");
            await(log.deleteUpTo(1_001));
        });

        // These commits also pass the count at which the fence gets a new index entry.
        EventLoopStore store = worker.connect();
        for (int step = 1; step <= 5; step++) {
            await(store.commit(write(1, RowLogTest.hotRow("hot", step, "v"))));
        }
        assertReadsFewPages("log", () -> await(log.recover(store.store().commitCount())));
        assertEquals(5, database.sql("select step from rows").get(0).getLong(0));
        assertEquals(0, database.sql("select from log").size());
    }
}
