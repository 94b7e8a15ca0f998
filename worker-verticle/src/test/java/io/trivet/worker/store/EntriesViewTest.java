package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.stamp;
import static io.trivet.core.data.TestRows.tombstone;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.TestRows;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the {@code entries} view, which operators use in psql. */
@ExtendWith(SharedPostgresExtension.class)
class EntriesViewTest {
    private TestDatabase database;
    private EventLoopStore store;

    @BeforeEach
    void connect(TestDatabase shared) {
        database = shared;
        store = database.start().connect();
    }

    private Row entry(io.trivet.core.data.Row.Entry entry) {
        await(store.commit(write(4, entry)));
        List<Row> rows = database.sql("select * from entries");
        assertEquals(1, rows.size());
        return rows.get(0);
    }

    @Test
    void textIsShownAsText() {
        Row row = entry(entryOf("schlüssel", "wert"));
        assertEquals("schlüssel", row.getString("key"));
        assertEquals("wert", row.getString("value"));

        assertEquals(4, row.getInteger("partition"));
        assertEquals(7, row.getLong("version"));
        assertEquals(stamp(1, 1).toString(), row.getString("stamp"));

        assertNull(row.getOffsetDateTime("expires_at"));
    }

    private static io.trivet.core.data.Row.Entry entryOf(String key, String value) {
        return TestRows.entry(key, 1, 1, value);
    }

    @Test
    void escapesBinaryKeysAndHidesBinaryValues() {
        Row row = entry(new io.trivet.core.data.Row.Entry(
                Bytes.of(new byte[] {'a', 0, -1}), entryOf("x", "a\0b").row()));
        assertEquals("a\\000\\377", row.getString("key"));
        assertNull(row.getString("value"));
        assertEquals(3, row.getInteger("bytes"));
    }

    @Test
    void showsTombstones() {
        Row row = entry(tombstone("a", 1, 1));
        assertTrue(row.getBoolean("deleted"));
        assertNull(row.getOffsetDateTime("expires_at"));
    }

    /** PostgreSQL scans a large table in parallel, and before version 17 a function cannot catch an error then. */
    @Test
    void worksWhenPostgresPrefersParallelScans() {
        await(store.commit(write(4, entryOf("a", "text"))));
        PgConnection session = database.session(
                Map.of("parallel_setup_cost", "0", "parallel_tuple_cost", "0", "min_parallel_table_scan_size", "0"));
        assertEquals(
                1,
                database.sql(session, "select key from entries where value = 'text'")
                        .size());
    }
}
