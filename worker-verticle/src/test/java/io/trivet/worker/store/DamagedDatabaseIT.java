package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.promised;
import static io.trivet.core.data.TestRows.stamp;
import static io.trivet.core.data.TestRows.tombstone;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse.KeyPage;
import io.trivet.core.consensus.protocol.ReplicaResponse.RangeDigest;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowPage;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.fixture.Waits;
import io.trivet.postgres.PostgresServer;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damages real pages. The store must confine the damage to rows, or tell the worker to exit. */
class DamagedDatabaseIT {

    private static final int P = 4;
    private static final int PAGE_BYTES = 8192;
    private static final Consumer<byte[]> FLIP = file -> file[PAGE_BYTES - 100] ^= 1;
    private static final Consumer<byte[]> ZERO = file -> Arrays.fill(file, 0, PAGE_BYTES, (byte) 0);

    /** These rows fill the first page, and the other rows are on the second. */
    private static final List<String> FIRST_PAGE = List.of("b", "b\0", "bär", "d");

    private static PostgresServer server;
    private TestDatabase database;
    private TestDatabase.WorkerRun worker;
    private EventLoopStore store;

    @BeforeAll
    static void startServer() {
        server = PostgresServer.temporary(Map.of("autovacuum", "off"));
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void fill() {
        database = new TestDatabase(server);
        database.empty();
        start();
        worker.withListIndex();
        await(store.commit(Write.acceptorState(P, promised(1), false)));
        FIRST_PAGE.forEach(key -> put(row(key, 5)));
        List.of("a", "c", "e").forEach(key -> put(row(key, 5)));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void queriesGetPastABadPage() throws IOException {
        RangeDigest healthy = await(store.digest(P, Bytes.EMPTY, 2));
        damageAndReconnect("rows", FLIP);

        List<Future<List<Optional<Row>>>> batch = store.loop()
                .get(() -> Future.succeededFuture(Stream.of("b", "c")
                        .map(key -> store.store().read(P, List.of(Bytes.utf8(key))))
                        .toList()));
        assertUnreadable("b", batch.get(0));
        assertEquals(List.of(Optional.of(row("c", 5).row())), await(batch.get(1)));
        assertUnreadable("d", store.readStamp(P, Bytes.utf8("d")));
        assertEquals(new RowPage(List.of(row("a", 5)), true), await(store.readRange(P, Bytes.EMPTY, 10)));
        assertUnreadable("bär", store.readRange(P, Bytes.utf8("ba"), 10));
        assertUnreadable("unknown", store.list(List.of(P - 1, P, P + 1), Bytes.EMPTY, Bytes.EMPTY, 10));
        RangeDigest damaged = await(store.digest(P, Bytes.EMPTY, 10));
        assertEquals(healthy.last(), damaged.last());
        assertNotEquals(healthy, damaged);

        List<String> keys = List.of("a", "b?", "b\0?", "bär?", "c", "d?", "e");
        assertEquals(keys, listAll(new KeySelection.All(Bytes.EMPTY)));
        database.sql("delete from written_keys where keys = '{}'");
        assertEquals(keys, listAll(new KeySelection.Unsettled(Bytes.EMPTY)));
    }

    @Test
    void commitsGetPastABadPage() throws IOException {
        damageAndReconnect("rows", FLIP);

        Write mixed = Write.rows(P, Optional.of(promised(2)), List.of(row("a", 4), row("b", 6), row("c", 6)));
        Future<ReplicaStorage.CommitResult> pipelined = store.loop().onLoop(() -> {
            Future<ReplicaStorage.CommitResult> first = store.store().commit(mixed);
            store.store().commit(Write.removal(P, Bytes.utf8("d"), stamp(1, 5)));
            return store.store()
                    .commit(Write.removal(P, Bytes.utf8("e"), stamp(1, 5)))
                    .compose(purged -> first);
        });

        assertEquals(
                List.of(RowStatus.SUPERSEDED, RowStatus.UNWRITABLE, RowStatus.STORED),
                await(pipelined).rows());
        assertEquals(Map.of(P, promised(2)), await(store.recover()));
        assertStored(row("c", 6));
        assertEquals(Optional.empty(), await(read("e")));
        assertEquals(RowStatus.UNWRITABLE, put(row("b", 7)));
        assertEquals(RowStatus.UNWRITABLE, put(row("b", 8)), "a hot key must not go to the log");
    }

    @Test
    void aRecoveryAndACleanupGetPastABadPage() throws IOException {
        IntStream.rangeClosed(6, 9).forEach(step -> await(store.commit(write(P, small("b", step), small("c", step)))));
        assertFalse(database.sql("select from log").isEmpty());
        damageAndReconnect("rows", FLIP);

        assertUnreadable("b", read("b"));
        assertStored(small("c", 9));

        await(store.commit(write(P + 1, small("dropped", 1))));
        await(store.commit(Write.acceptorState(P, promised(2), true)));
        await(store.commit(Write.acceptorState(P + 1, promised(2), true)));
        PgConnection session = database.session(PostgresConnections.SESSION_SETTINGS);
        Waits.within(Duration.ofSeconds(20))
                .until(() -> database.sql(session, "select from rows where partition > " + P)
                        .isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"true, UNWRITABLE", "false, STORED"})
    void aBadToastPageAffectsOneRow(boolean flips, RowStatus repair) throws IOException {
        Row.Entry large = entry("large", 1, 5, "x".repeat(10_000));
        put(large);
        String toast = database.sql("select reltoastrelid::regclass::text from pg_class where relname = 'rows'")
                .get(0)
                .getString(0);
        damageAndReconnect(toast, flips ? FLIP : ZERO);

        assertEquals(Optional.of(stamp(1, 5)), await(store.readStamp(P, large.key())));
        assertEquals(new RowPage(List.of(row("e", 5)), true), await(store.readRange(P, Bytes.utf8("e"), 10)));
        assertUnreadable("large", store.readRange(P, Bytes.utf8("f"), 10));
        assertEquals(repair, put(large));
        assertEquals(
                flips ? Optional.empty() : Optional.of(large.row()),
                await(read("large").otherwise(Optional.empty())));
    }

    @Test
    void anyWriteReplacesAnAlteredRow() {
        database.sql("update rows set value = 'x' where key = 'a'");
        assertUnreadable("a", store.listUnexpired(List.of(P), Bytes.EMPTY, 10, true));

        for (String change : List.of("value = 'x'", "state = 'x'", "digest = 1", "step = 99", "due_at = 1")) {
            database.sql("update rows set " + change + " where key = 'a'");
            assertUnreadable("a", read("a"));
            assertEquals(RowStatus.STORED, put(row("a", 4)));
            assertEquals(RowStatus.SUPERSEDED, put(row("a", 3)));
            assertStored(row("a", 4));
        }
    }

    @Test
    void anOlderWriteBehindARepairDoesNotReplaceIt() {
        database.sql("update rows set value = 'x' where key = 'a'");
        store = worker.connect();
        assertUnreadable("a", read("a"));

        // The first write fills its statement, so both statements are in flight together.
        Row.Entry filler = entry("filler", 1, 1, "x".repeat(StoreSettings.DEFAULT.batchBytes()));
        store.loop().get(() -> {
            store.store().commit(write(P, row("a", 5), filler));
            return store.store().commit(write(P, row("a", 4)));
        });

        store = worker.connect();
        assertStored(row("a", 5));
    }

    /** The index entries of the lost rows lead to the rows that have taken their places. */
    @Test
    void aReusedPageDoesNotMixUpKeys() throws IOException {
        // Without its map of free space, PostgreSQL reuses the page after the next vacuum.
        File freeSpace = new File(file("rows") + "_fsm");
        damage("rows", ZERO.andThen(zeroed -> assertTrue(freeSpace.delete())));
        database.sql("vacuum rows");
        start();
        List<Row.Entry> later =
                IntStream.range(0, 5).mapToObj(i -> row("0" + i, 5)).toList();
        later.forEach(this::put);
        assertEquals(4, database.sql("select from rows where ctid < '(1,0)'").size());

        assertEquals(Optional.empty(), await(read("b")));
        assertEquals(List.of("a", "c", "e"), listAll(new KeySelection.All(Bytes.utf8("a"))));
        assertEquals(
                List.of(),
                await(store.list(List.of(P), Bytes.utf8("b"), Bytes.EMPTY, 10)).items());
        List<String> listed = await(store.list(List.of(P), Bytes.EMPTY, Bytes.EMPTY, 20)).items().stream()
                .map(item -> item.key().text())
                .toList();
        assertEquals(listed.stream().sorted().toList(), listed, "a key may occur twice, but not out of order");
        assertTrue(listed.containsAll(List.of("00", "04", "a", "c", "e")), listed::toString);
        await(store.commit(Write.removal(P, Bytes.utf8("d"), stamp(1, 5))));
        assertEquals(RowStatus.STORED, put(row("b", 6)));

        assertStored(row("b", 6));
        later.forEach(this::assertStored);
    }

    @Test
    void aWriteRemovesTheSecondRowThatAnOldPageBringsBack() throws IOException {
        Consumer<byte[]> revert = revertToNow("rows");
        put(row("b", 6));
        damageAndReconnect("rows", revert);

        assertUnreadable("b", read("b"));
        assertEquals(RowStatus.STORED, put(row("b", 6)));
        assertStored(row("b", 6));
    }

    @Test
    void aWriteNeedsNoReadToGetPastASecondRow() throws IOException {
        Consumer<byte[]> revert = revertToNow("rows");
        put(row("b", 6));
        damageAndReconnect("rows", revert);

        assertEquals(RowStatus.STORED, put(tombstone("b", 1, 7)));
        assertStored(tombstone("b", 1, 7));
    }

    @Test
    void aStartNoticesThatTheLastFenceIsLost() {
        database.sql("insert into checkpoints values (1, 1)");

        assertDamaged(database.starting());
    }

    @Test
    void aBadIndexIsNotConfinedToRows() throws IOException {
        damage("rows_pkey", file -> file[2 * PAGE_BYTES - 100] ^= 1);

        assertDamaged(worker.connect().read(P, List.of(Bytes.utf8("a"))));
        assertDamaged(worker.connect().digest(P, Bytes.EMPTY, 10));
        assertDamaged(worker.connect().list(List.of(P), Bytes.EMPTY, Bytes.EMPTY, 1_000));
        assertDamaged(worker.connect().commit(write(P, row("a", 6))));
    }

    @ParameterizedTest
    @CsvSource({"node, zero", "node, flip", "partitions, zero", "partitions, revert", "fences, zero", "fences, revert"})
    void aWorkerWithoutItsPromisesReturnsOnlyAsANewReplica(String table, String kind) throws IOException {
        UUID identity = worker.startState().lineage().identity();
        Consumer<byte[]> change =
                Map.of("zero", ZERO, "flip", FLIP, "revert", revertToNow(table)).get(kind);
        await(store.commit(Write.acceptorState(P, promised(2), false)));
        IntStream.rangeClosed(6, 9).forEach(step -> put(row("a", step)));
        worker.loop().get(worker.database()::close);
        damage(table, change);

        assertDamaged(database.starting()
                .compose(run -> run.connecting(0, run.startState().lineage()).eventually(run.database()::close)));
        assertEquals(7, database.sql("select from rows").size());

        worker.stopAndErase();
        start();
        assertNotEquals(identity, worker.startState().lineage().identity());
        assertEquals(Map.of(), await(store.recover()));
        assertEquals(RowStatus.STORED, put(row("a", 1)));
    }

    @Test
    void theFencesOfOtherLanesAreNotDamage() {
        await(store.commit(Write.acceptorState(P, promised(2), false)));
        database.start(3, StoreSettings.DEFAULT).connect();
        start();

        assertEquals(Map.of(P, promised(2)), await(store.recover()));
    }

    private void start() {
        worker = database.start(1, RowLogTest.WITHOUT_CHECKPOINTS);
        store = worker.connect();
    }

    private Path file(String relation) {
        String query = "select current_setting('data_directory') || '/' || pg_relation_filepath($1::text)";
        return Path.of(database.sql(query, relation).get(0).getString(0));
    }

    private Consumer<byte[]> revertToNow(String relation) throws IOException {
        database.sql("checkpoint");
        byte[] old = Files.readAllBytes(file(relation));
        return file -> System.arraycopy(old, 0, file, 0, PAGE_BYTES);
    }

    private void damage(String relation, Consumer<byte[]> change) throws IOException {
        Path file = file(relation);
        server.stop();
        byte[] content = Files.readAllBytes(file);
        change.accept(content);
        Files.write(file, content);
        server.start();
    }

    private void damageAndReconnect(String relation, Consumer<byte[]> change) throws IOException {
        damage(relation, change);
        store = worker.connect();
    }

    private static Row.Entry row(String key, int step) {
        return entry(key, 1, step, "x".repeat(1_600));
    }

    private static Row.Entry small(String key, int step) {
        return entry(key, 1, step, "x");
    }

    private RowStatus put(Row.Entry entry) {
        return await(store.commit(write(P, entry))).rows().get(0);
    }

    private Future<Optional<Row>> read(String key) {
        return store.read(P, List.of(Bytes.utf8(key))).map(rows -> rows.get(0));
    }

    /** Marks each unreadable key with a question mark. */
    private List<String> listAll(KeySelection selection) {
        KeyPage page = await(store.listKeys(P, selection, 10));
        Stream<String> keys = page.keys().stream().map(row -> row.key() + (row.isUnreadable() ? "?" : ""));
        return Stream.concat(keys, page.hasMore() ? listAll(selection.after(page.last())).stream() : Stream.empty())
                .toList();
    }

    private void assertStored(Row.Entry entry) {
        assertEquals(Optional.of(entry.row()), await(read(entry.key().text())));
    }

    private static void assertUnreadable(String key, Future<?> query) {
        Throwable cause = await(query.transform(done -> Future.succeededFuture(done.cause())));
        UnreadableRowException row = assertInstanceOf(UnreadableRowException.class, cause);
        assertEquals(key, row.key().map(Bytes::text).orElse("unknown"));
        assertEquals(P, row.partition());
    }

    private static void assertDamaged(Future<?> call) {
        StoreException failure = StoreTestLoop.failure(call);
        assertEquals(Kind.DAMAGED, failure.kind(), failure.getMessage());
    }
}
