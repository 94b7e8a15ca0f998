package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.CONFLICT;
import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.STORED;
import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.SUPERSEDED;
import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.promised;
import static io.trivet.core.data.TestRows.stamp;
import static io.trivet.core.data.TestRows.tombstone;
import static io.trivet.core.data.TestRows.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.Intent;
import io.trivet.core.data.IntentAndDecisions;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.data.StoredHistory;
import io.trivet.core.data.TestRows;
import io.trivet.core.quota.QuotaUse;
import io.trivet.fixture.Waits;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every implementation of {@link ReplicaStorage} must pass. */
public abstract class StorageContract {
    private static final int P = 5;

    /** Returns a connected storage that serves all partitions and is empty at the start of each test. */
    protected abstract ReplicaStorage store();

    protected <T> T await(Future<T> future) {
        return Waits.await(future);
    }

    @Test
    void anEmptyStoreRemembersNothing() {
        assertEquals(Map.of(), await(store().recover()));
        assertEquals(List.of(Optional.empty()), read("a"));
    }

    @Test
    void aRowComesBackWhole() {
        Row.Entry value = entry("a", 1, 1, "one");
        Row.Entry deleted = tombstone("b", 1, 1);
        assertEquals(List.of(STORED, STORED), commit(value, deleted));
        assertEquals(List.of(Optional.of(value.row()), Optional.of(deleted.row())), read("a", "b"));
        assertEquals(List.of(Optional.empty()), read("c"));
    }

    /** The storage may need several queries for these values. */
    @Test
    void readsManyLargeValuesInOrder() {
        List<Row.Entry> entries = IntStream.range(0, 40)
                .mapToObj(i -> entry("k" + i, 1, 1, i % 3 == 0 ? "small" + i : i + "x".repeat(40_000)))
                .toList();
        commit(entries.toArray(Row.Entry[]::new));
        List<Bytes> keys = new ArrayList<>(entries.stream().map(Row.Entry::key).toList());
        keys.add(20, Bytes.utf8("absent"));
        List<Optional<Row>> expected = new ArrayList<>(
                entries.stream().map(entry -> Optional.of(entry.row())).toList());
        expected.add(20, Optional.empty());
        assertEquals(expected, await(store().read(P, keys)));
    }

    @Test
    void findsTheEarliestExpiriesUnderPrefixes() {
        commit(expiring("a/1", 30), expiring("a/2", 10), expiring("a0", 1), expiring("c", 20));
        commit(expiring("a/never", KeyState.NEVER), tombstone("a/gone", 1, 1));
        List<Bytes> prefixes = List.of(Bytes.utf8("a/"), Bytes.utf8("c"));
        assertEquals(
                List.of(
                        new ReplicaStorage.KeyExpiry(Bytes.utf8("a/2"), 10),
                        new ReplicaStorage.KeyExpiry(Bytes.utf8("c"), 20)),
                await(store().earliestExpiries(P, prefixes, 2)));
        assertEquals(
                4, await(store().earliestExpiries(P, List.of(Bytes.EMPTY), 9)).size());
        assertEquals(List.of(), await(store().earliestExpiries(P, List.of(Bytes.utf8("b")), 9)));
    }

    @Test
    void aRowWithAnIntentIsDueAtOnce() {
        Row.Entry claimed = withIntent(entry("a", 1, 1, "old"), StoredHistory.NONE);
        commit(claimed, entry("b", 1, 1, "v"), tombstone("c", 1, 1));

        assertEquals(List.of(Optional.of(claimed.row())), read("a"));
        assertEquals(
                List.of(new ReplicaResponse.RowSummary(
                        claimed.key(), claimed.row().stamp(), false, KeyState.INTENT_DUE_AT)),
                await(store().listKeys(P, KeySelection.Due.until(KeyState.INTENT_DUE_AT), 9))
                        .keys());
    }

    @Test
    void listsARowWithAnIntentAsDoubtful() {
        StoredHistory history = new StoredHistory(Bytes.of(new byte[100]), 5);
        Row.Entry plain = entry("e", 1, 1, "v");
        commit(withIntent(entry("a", 1, 1, "v"), StoredHistory.NONE), withIntent(entry("b", 1, 1, "v"), history));
        commit(withIntent(tombstone("c", 1, 1), StoredHistory.NONE), withIntent(tombstone("d", 1, 1), history));
        commit(plain, tombstone("f", 1, 1));
        KeySpan all = KeySpan.of(Bytes.EMPTY, Bytes.EMPTY);

        for (int valueBytes : new int[] {0, 1_000}) {
            List<ScannedKey> expected = Stream.<ScannedKey>concat(
                            Stream.of("a", "b", "c", "d").map(Bytes::utf8).map(DoubtfulKey::new),
                            ListedKey.of(plain.key(), plain.row(), valueBytes > 0).stream())
                    .toList();
            for (KeySpan span : List.of(all, all.andDeletedKeys())) {
                ReplicaStorage.ListPage page = await(store().list(List.of(P, P + 1), List.of(), span, 9, valueBytes));
                assertEquals(expected, page.items());
            }
        }
    }

    @Test
    void listsEveryRowForAQuota() {
        Row.Entry expired = expiringAt("b", new KeyState.Content.Value(Bytes.utf8("old"), ""), 5);
        Row.Entry deleted = expiringAt("c", KeyState.Content.TOMBSTONE, KeyState.NEVER);
        commit(entry("a", 1, 1, "v"), expired, deleted, entry("d", 1, 1, "v"));

        ReplicaStorage.ListPage page = await(store().listRows(P, KeySpan.of(Bytes.EMPTY, Bytes.utf8("a")), 2));
        assertEquals(
                List.of(new QuotaUse(1, 4, 0, 0, 0), new QuotaUse(0, 1, 0, 1, 1)),
                page.listedKeys().stream().map(QuotaUse::of).toList());
        assertTrue(page.hasMore());
    }

    private static Row.Entry expiringAt(String key, KeyState.Content content, long expiresAt) {
        Row plain = entry(key, 1, 1, "").row();
        long version = content.isValue() ? 1 : 0;
        KeyState state = new KeyState(
                content,
                plain.stamp(),
                version,
                expiresAt,
                4,
                plain.state().clock(),
                plain.state().recent());
        return new Row.Entry(Bytes.utf8(key), new Row(plain.stamp(), state));
    }

    public static Row.Entry withIntent(Row.Entry plain, StoredHistory history) {
        KeyState next = entry("any", 1, 2, "new").row().state();
        Intent intent = new Intent(
                next.etag(), TestRows.SOME_ID, 7, 200, Optional.empty(), Optional.of(next), List.of(), CommitInfo.NONE);
        KeyState claimed = plain.row()
                .state()
                .withHistory(history)
                .withTransactions(new IntentAndDecisions(Optional.of(intent), RecentOperations.NONE));
        return new Row.Entry(plain.key(), new Row(next.etag(), claimed));
    }

    static Row.Entry expiring(String key, long at) {
        Row row = entry(key, 1, 1, "v").row();
        KeyState state = row.state();
        return new Row.Entry(
                Bytes.utf8(key),
                new Row(
                        row.stamp(),
                        new KeyState(state.content(), state.etag(), 1, at, 0, state.clock(), state.recent())));
    }

    @Test
    void aKeyIsAnyBytes() {
        Bytes key = Bytes.of(new byte[] {0, -1, (byte) 0x80, 'x'});
        Row.Entry entry = new Row.Entry(key, entry("x", 1, 1, "v").row());
        commit(entry);
        assertEquals(List.of(Optional.of(entry.row())), await(store().read(P, List.of(key))));
    }

    @Test
    void aHigherStampReplaces() {
        commit(entry("a", 1, 1, "one"));
        assertEquals(List.of(STORED), commit(entry("a", 1, 2, "two")));
        assertEquals(List.of(STORED), commit(entry("a", 2, 1, "three")));
        assertEquals("three", text("a"));
    }

    @Test
    void aLowerStampIsSuperseded() {
        commit(entry("a", 2, 2, "two"));
        assertEquals(List.of(SUPERSEDED, SUPERSEDED), commit(entry("a", 2, 1, "older"), entry("a", 1, 9, "oldest")));
        assertEquals("two", text("a"));
    }

    @Test
    void anIdenticalRowCountsAsStored() {
        commit(entry("a", 1, 1, "one"));
        assertEquals(List.of(STORED), commit(entry("a", 1, 1, "one")));
    }

    @Test
    void aDifferentRowWithTheSameStampIsAConflict() {
        commit(entry("a", 1, 1, "one"));
        assertEquals(List.of(CONFLICT, STORED), commit(entry("a", 1, 1, "another"), entry("b", 1, 1, "b")));
        assertEquals("one", text("a"));
    }

    @Test
    void theHigherOfTwoRowsInOneWriteIsStored() {
        assertEquals(List.of(SUPERSEDED, STORED), commit(entry("a", 1, 1, "one"), entry("a", 1, 2, "two")));
        assertEquals("two", text("a"));
    }

    @Test
    void aPromiseIsRecoveredWithItsSessionAndConfig() {
        await(store().commit(ReplicaStorage.Write.acceptorState(P, promised(3), false)));
        await(store().commit(write(P + 1, entry("a", 1, 1, "no promise here"))));
        assertEquals(Map.of(P, promised(3)), await(store().recover()));
    }

    @Test
    void aPromiseCanBeRaisedWithRows() {
        AcceptorState raised = new AcceptorState(Ballot.of(2, 9, 4), ReplicaStorage.Write.NO_SESSION, Optional.empty());
        await(store().commit(ReplicaStorage.Write.acceptorState(-1, promised(3), false)));
        await(store().commit(ReplicaStorage.Write.rows(-1, Optional.of(raised), List.of(entry("map", 9, 1, "m")))));
        assertEquals(Map.of(-1, raised), await(store().recover()));
        assertFalse(await(store().read(-1, List.of(Bytes.utf8("map")))).isEmpty());
    }

    @Test
    void clearsThePartitionBeforeStoringRows() {
        commit(entry("a", 9, 9, "old"), entry("b", 9, 9, "old"));
        await(store().commit(write(P + 1, entry("a", 1, 1, "elsewhere"))));
        List<Row.Entry> fresh = List.of(entry("b", 1, 1, "new"));
        ReplicaStorage.Write clearing =
                new ReplicaStorage.Write(P, Optional.of(promised(1)), true, false, fresh, Optional.empty());
        assertEquals(List.of(STORED), await(store().commit(clearing)).rows());
        assertEquals(List.of(Optional.empty(), Optional.of(fresh.get(0).row())), read("a", "b"));
        assertEquals(
                1,
                await(store().listKeys(P, new KeySelection.All(Bytes.EMPTY), 10))
                        .keys()
                        .size());
        assertEquals(
                1,
                await(store().listKeys(P + 1, new KeySelection.All(Bytes.EMPTY), 10))
                        .keys()
                        .size());
    }

    @Test
    void removesOnlyTheExactStamp() {
        commit(entry("a", 1, 2, "a"), entry("b", 1, 2, "b"), entry("c", 1, 2, "c"));
        await(store().commit(ReplicaStorage.Write.removal(P, Bytes.utf8("a"), stamp(1, 1))));
        await(store().commit(ReplicaStorage.Write.removal(P, Bytes.utf8("b"), stamp(1, 3))));
        await(store().commit(ReplicaStorage.Write.removal(P, Bytes.utf8("c"), stamp(1, 2))));
        await(store().commit(ReplicaStorage.Write.removal(P, Bytes.utf8("never there"), stamp(1, 2))));
        assertEquals("a", text("a"));
        assertEquals("b", text("b"));
        assertEquals(List.of(Optional.empty()), read("c"));
    }

    @Test
    void appliesConcurrentCommitsInOrder() {
        List<Future<ReplicaStorage.CommitResult>> all = new ArrayList<>();
        for (int step = 1; step <= 20; step++) {
            all.add(store().commit(write(P, entry("a", 1, step, "v" + step), entry("k" + step, 1, 1, "k"))));
        }
        all.forEach(this::await);
        assertEquals("v20", text("a"));
        assertEquals(List.of(SUPERSEDED), commit(entry("a", 1, 19, "v19")));
        assertEquals(
                21,
                await(store().listKeys(P, new KeySelection.All(Bytes.EMPTY), 100))
                        .keys()
                        .size());
    }

    @Test
    void holdsItsFence() {
        await(store().checkFence());
    }

    private List<RowStatus> commit(Row.Entry... entries) {
        return await(store().commit(write(P, entries))).rows();
    }

    private List<Optional<Row>> read(String... keys) {
        List<Bytes> bytes = new ArrayList<>();
        for (String key : keys) {
            bytes.add(Bytes.utf8(key));
        }
        return await(store().read(P, bytes));
    }

    private String text(String key) {
        Row row = read(key).get(0).orElseThrow();
        return row.state().content().toString().substring(1);
    }
}
