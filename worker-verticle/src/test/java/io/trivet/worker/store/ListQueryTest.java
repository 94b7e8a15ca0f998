package io.trivet.worker.store;

import static io.trivet.core.consensus.replica.StorageContract.withIntent;
import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.stamp;
import static io.trivet.core.data.TestRows.tombstone;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.StoredHistory;
import io.trivet.core.data.TestRows;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests listing keys across partitions. */
@ExtendWith(SharedPostgresExtension.class)
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ListQueryTest {
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    @Parameter
    private boolean withIndex;

    private EventLoopStore store;

    @BeforeEach
    void connect(TestDatabase database) {
        store = (withIndex ? database.start().withListIndex() : database.start()).connect();
    }

    private void store(int partition, Row.Entry... entries) {
        await(store.commit(write(partition, entries)));
    }

    private ListPage list(String prefix, String after, int limit) {
        return await(store.list(ALL, Bytes.utf8(prefix), Bytes.utf8(after), limit));
    }

    private static List<String> keys(ListPage listed) {
        return listed.items().stream().map(item -> item.key().text()).toList();
    }

    @Test
    void sortsKeysAcrossPartitions() {
        store(0, entry("d", 1, 1, "v"), entry("a", 1, 1, "v"));
        store(1, entry("c", 1, 1, "v"));
        store(3, entry("b", 1, 1, "v"), entry("e", 1, 1, "v"));
        store(5, entry("elsewhere", 1, 1, "v"));
        assertEquals(List.of("a", "b", "c", "d", "e"), keys(list("", "", 10)));
        assertEquals(List.of("c", "d"), keys(list("", "b", 2)));
        assertTrue(list("", "b", 2).hasMore());
        assertFalse(list("", "b", 3).hasMore());
        assertEquals(List.of(), keys(await(store.list(List.of(), Bytes.EMPTY, Bytes.EMPTY, 10))));
    }

    @Test
    void listsTheWitnessedPartitionsWithoutValuesAndWithoutClearedRows() {
        store(0, entry("b", 1, 1, "led"));
        store(1, entry("a", 1, 1, "v".repeat(1_000)), entry("c", 1, 1, "v"));
        store(2, entry("cleared", 1, 1, "v"));
        await(store.commit(Write.acceptorState(2, AcceptorState.INITIAL, true)));
        store(3, entry("elsewhere", 1, 1, "v"));

        ListPage page = await(store.list(List.of(0), List.of(2, 1), KeySpan.of(Bytes.EMPTY, Bytes.EMPTY), 10, 100));
        assertEquals(List.of("a", "b", "c"), keys(page));
        assertEquals(
                List.of(Optional.empty(), Optional.of(Bytes.utf8("led")), Optional.empty()),
                page.listedKeys().stream().map(ListedKey::value).toList());
    }

    @Test
    void listsKeysWhoseHistoryIsDueAndDeletedKeysOnlyOnRequest() {
        RowStamp stamp = TestRows.stamp(1, 1);
        KeyState deleted = new KeyState(
                KeyState.Content.TOMBSTONE, stamp, 0, KeyState.NEVER, 9, KeyClock.of(2), RecentOperations.NONE);
        store(
                0,
                withDueHistory(entry("kept", 1, 1, "v")),
                withDueHistory(new Row.Entry(Bytes.utf8("deleted"), new Row(stamp, deleted))));
        store(1, TestRows.tombstone("gone", 1, 1), entry("plain", 1, 1, "v"));
        KeySpan all = KeySpan.of(Bytes.EMPTY, Bytes.EMPTY);

        assertEquals(List.of("kept", "plain"), keys(await(store.list(ALL, List.of(), all, 10, 1_000))));
        ListPage withDeleted = await(store.list(ALL, List.of(), all.andDeletedKeys(), 10, 1_000));
        assertEquals(List.of("deleted", "kept", "plain"), keys(withDeleted));
        assertTrue(withDeleted.listedKeys().get(0).isDeleted());
        int bytes =
                withDueHistory(entry("any", 1, 1, "v")).row().state().history().encodedBytes();
        assertEquals(
                List.of(bytes, bytes, 0),
                withDeleted.listedKeys().stream().map(ListedKey::historyBytes).toList());
    }

    private static Row.Entry withDueHistory(Row.Entry entry) {
        StoredHistory history = new StoredHistory(Bytes.of(new byte[50_000]), 5);
        return new Row.Entry(
                entry.key(), new Row(entry.row().stamp(), entry.row().state().withHistory(history)));
    }

    @Test
    void onlyALeadersListShowsIntents() {
        StoredHistory history = new StoredHistory(Bytes.of(new byte[100]), 5);
        store(0, withIntent(entry("a", 1, 1, "old"), StoredHistory.NONE), withIntent(entry("b", 1, 1, "old"), history));
        store(1, withIntent(tombstone("c", 1, 1), StoredHistory.NONE), withIntent(tombstone("d", 1, 1), history));

        assertEquals(
                Stream.of("a", "b", "c", "d")
                        .map(key -> new DoubtfulKey(Bytes.utf8(key)))
                        .toList(),
                list("", "", 10).items());
        assertEquals(
                List.of("a=old", "b=old"),
                await(store.listUnexpired(ALL, Bytes.EMPTY, 10, true)).listedKeys().stream()
                        .map(item -> item.key().text() + "="
                                + item.value().orElseThrow().text())
                        .toList());
    }

    @Test
    void fillsAPageWithoutGapsIfOnePartitionHasAlmostAllKeys() {
        List<String> keys = IntStream.range(100, 200).mapToObj(i -> "k" + i).toList();
        store(0, keys.stream().map(key -> entry(key, 1, 1, "v")).toArray(Row.Entry[]::new));
        store(1, entry("z", 1, 1, "v"));

        assertEquals(keys, keys(list("", "", 100)));
    }

    /** The lists exceed the rows and the bytes of a shared statement, and differ in all their options. */
    @Test
    void simultaneousListsGetTheSamePagesAsSingleLists() {
        for (int partition : ALL) {
            store(
                    partition,
                    IntStream.range(0, 150)
                            .mapToObj(i -> entry(i + "/" + partition, 1, 1, "v".repeat(i)))
                            .toArray(Row.Entry[]::new));
        }
        Random random = new Random(1);
        List<Supplier<Future<ListPage>>> lists = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            Bytes prefix = Bytes.utf8(Integer.toString(random.nextInt(random.nextBoolean() ? 20 : 200)));
            KeySpan span =
                    new KeySpan(prefix, Bytes.EMPTY, Bytes.EMPTY, i % 11 == 0, Bytes.EMPTY, Bytes.EMPTY, false, 0);
            List<Integer> partitions = i % 13 == 0 ? List.of(1) : ALL;
            int limit = i % 3 == 0 ? 4 : 100;
            int bytes = i % 2 * 2_000;
            lists.add(() -> store.list(partitions, List.of(), span, limit, bytes));
        }

        List<ListPage> together =
                await(Future.all(lists.stream().map(Supplier::get).toList())).list();

        assertEquals(lists.stream().map(list -> await(list.get())).toList(), together);
    }

    @Test
    void findsAKeyBehindManyTombstones() {
        store(0, IntStream.range(0, 300).mapToObj(i -> tombstone("k" + i, 1, 1)).toArray(Row.Entry[]::new));
        store(1, entry("a", 1, 1, "v"), entry("z", 1, 1, "v"));

        assertEquals(List.of("a", "z"), keys(list("", "", 2)));
    }

    @Test
    void listsARangeInReverse() {
        store(0, entry("a", 1, 1, "v"), entry("b", 1, 1, "v"), entry("d", 1, 1, "v"));
        store(1, entry("c", 1, 1, "v"), entry("e", 1, 1, "v"));
        KeySpan span =
                new KeySpan(Bytes.EMPTY, Bytes.utf8("b"), Bytes.utf8("e"), true, Bytes.EMPTY, Bytes.EMPTY, false, 0);

        assertEquals(List.of("d", "c"), keys(await(store.list(ALL, List.of(), span, 2, 0))));
        assertEquals(
                List.of("d"),
                keys(await(store.list(ALL, List.of(), span, 2, 1))),
                "the bytes count from the highest key");
        assertEquals(List.of("b"), keys(await(store.list(ALL, List.of(), span.afterKey(Bytes.utf8("c")), 2, 0))));
    }

    @Test
    void aForgedPageTokenCannotLeaveThePrefix() {
        store(0, entry("b", 1, 1, "secret"), entry("m/1", 1, 1, "v"), entry("z", 1, 1, "secret"));
        assertEquals(List.of("m/1"), keys(list("m/", "a", 10)));
        assertEquals(List.of(), keys(list("m/", "y", 10)));
    }

    @Test
    void comparesPrefixesAsBytes() {
        Row row = entry("", 1, 1, "v").row();
        Bytes highest =
                Bytes.utf8("a" + Character.toString(Character.MAX_CODE_POINT).repeat(2));
        store(0, entry("a", 1, 1, "v"), entry("ab", 1, 1, "v"), entry("b", 1, 1, "v"), new Row.Entry(highest, row));
        assertEquals(List.of("ab"), keys(list("ab", "", 10)));
        assertEquals(3, list("a", "", 10).items().size());
        assertEquals(List.of("ab"), keys(list("a", "a", 1)));
        Bytes prefix = Bytes.utf8("a" + Character.toString(Character.MAX_CODE_POINT));
        ListPage high = await(store.list(ALL, prefix, Bytes.EMPTY, 10));
        assertEquals(
                List.of(highest), high.listedKeys().stream().map(ListedKey::key).toList());
    }

    @Test
    void skipsWatermarksTombstonesAndExpiredKeys() {
        long now = System.currentTimeMillis();
        store(0, new Row.Entry(Bytes.EMPTY, entry("", 1, 1, "watermark").row()), tombstone("gone", 1, 1));
        store(
                0,
                expiring("expired", now - 100_000),
                expiring("just", now - 1),
                expiring("later", Long.MAX_VALUE - 1),
                entry("kept", 1, 1, "v"));
        store(1, entry("emptied", 1, 1, "v"));
        await(store.commit(ReplicaStorage.Write.acceptorState(1, TestRows.promised(1), true)));
        assertEquals(List.of("just", "kept", "later"), keys(list("", "", 10)), "includes recently expired keys");
        KeySpan unexpired = KeySpan.of(Bytes.EMPTY, Bytes.EMPTY).withExpiryCutoff(now - 1);
        assertEquals(List.of("kept", "later"), keys(await(store.list(ALL, List.of(), unexpired, 10, 0))));
        assertEquals(List.of("kept", "later"), keys(await(store.listUnexpired(ALL, Bytes.EMPTY, 10, false))));
    }

    private static Row.Entry expiring(String key, long at) {
        KeyState state = entry(key, 1, 1, "v").row().state();
        KeyState expiring = new KeyState(
                state.content(), state.etag(), state.version(), at, state.writtenAt(), state.clock(), state.recent());
        return new Row.Entry(Bytes.utf8(key), new Row(stamp(1, 1), expiring));
    }

    private static Row.Entry shared(String key, long expiresAt, Bytes versions) {
        KeyState state = entry(key, 1, 1, "v").row().state();
        KeyState shared =
                new KeyState(state.content(), state.etag(), 1, expiresAt, 0, new KeyClock(1, versions), state.recent());
        return new Row.Entry(Bytes.utf8(key), new Row(stamp(1, 1), shared));
    }

    @Test
    void countsTheFurtherVersionsOfSharedKeys() {
        Bytes versions = Bytes.utf8("v".repeat(600_000));
        List.of("a", "b", "c").forEach(key -> store(0, shared(key, KeyState.NEVER, versions)));
        ListPage page = await(store.list(ALL, List.of(), KeySpan.of(Bytes.EMPTY, Bytes.EMPTY), 10, 500_000));
        assertEquals(
                List.of(versions),
                page.listedKeys().stream().map(ListedKey::shared).toList());
        assertTrue(page.hasMore());
        assertEquals(List.of("a", "b"), keys(list("", "", 10)));
        assertTrue(list("", "", 10).hasMore());
    }

    @Test
    void leavesTheExpiryOfASharedKeyToTheLeader() {
        store(0, shared("a", 5, Bytes.utf8("a version that never expires")));
        assertEquals(List.of("a"), keys(list("", "", 10)));
        assertEquals(List.of(), keys(await(store.listUnexpired(ALL, Bytes.EMPTY, 10, false))));
    }

    @Test
    void returnsValuesOnlyOnRequest() {
        store(0, entry("a", 1, 1, "value"));
        ListedKey without = list("", "", 10).listedKeys().get(0);
        assertEquals(Optional.empty(), without.value());
        assertEquals(5, without.size());
        ListPage listed = await(store.listUnexpired(ALL, Bytes.EMPTY, 10, true));
        assertEquals(
                Optional.of(Bytes.utf8("value")), listed.listedKeys().get(0).value());
        assertEquals(stamp(1, 1), without.etag());
        assertEquals(7, without.version());
        assertEquals("text/plain", without.metadata().contentType());
        assertEquals(KeyState.NEVER, without.expiresAt());
    }

    @Test
    void aPageOfLargeValuesEndsEarly() {
        String half = "v".repeat(600_000);
        store(0, entry("a", 1, 1, half), entry("b", 1, 1, half));
        store(1, entry("c", 1, 1, half), entry("d", 1, 1, half));
        ListPage first = await(store.listUnexpired(ALL, Bytes.EMPTY, 10, true));
        assertEquals(List.of("a", "b"), keys(first));
        assertTrue(first.hasMore());
        ListPage rest = await(store.listUnexpired(ALL, Bytes.utf8("b"), 10, true));
        assertEquals(List.of("c", "d"), keys(rest));
        assertFalse(rest.hasMore());
        assertEquals(4, list("", "", 10).items().size());
    }
}
