package io.trivet.core.consensus.replica;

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
import io.trivet.core.consensus.protocol.ReplicaResponse.KeyPage;
import io.trivet.core.consensus.protocol.ReplicaResponse.RangeDigest;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowPage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Adds tests of digests, pages and settling to the storage contract. */
public abstract class StorageScanContract extends StorageContract {
    private static final int P = 5;
    private static final KeySelection ALL = new KeySelection.All(Bytes.EMPTY);
    private static final KeySelection UNSETTLED = new KeySelection.Unsettled(Bytes.EMPTY);

    @Test
    void aDigestIsTheXorOfTheRowsInItsRange() {
        assertEquals(new RangeDigest(0, Optional.empty()), digest("", 2));
        Row.Entry b = entry("b", 1, 2, "b");
        Row.Entry c = tombstone("c", 1, 1);
        commit(entry("a", 1, 1, "a"), entry("b", 1, 1, "replaced"), c, entry("d", 1, 1, "d"));
        commit(b);
        assertEquals(new RangeDigest(digest(b) ^ digest(c), Optional.of(c.key())), digest("b", 2));
        await(store().commit(Write.removal(P, Bytes.utf8("d"), stamp(1, 1))));
        assertEquals(new RangeDigest(digest(c), Optional.empty()), digest("bb", 2));
        await(store().commit(Write.acceptorState(P, promised(1), true)));
        assertEquals(new RangeDigest(0, Optional.empty()), digest("", 2));
    }

    @Test
    void aPageShowsKeysAndStampsButNoValues() {
        Row.Entry value = entry("a", 1, 1, "one");
        Row.Entry deleted = tombstone("b", 1, 2);
        commit(value, deleted);
        List<ReplicaResponse.RowSummary> expected =
                List.of(TestRows.summary(value.key(), value.row()), TestRows.summary(deleted.key(), deleted.row()));
        assertEquals(new KeyPage(expected, false), page(ALL, 2));
    }

    @Test
    void keysComeInTheOrderOfUnsignedBytes() {
        List<Bytes> keys = List.of(
                PartitionMetadata.KEY,
                Bytes.of(new byte[] {0}),
                Bytes.utf8("a"),
                Bytes.utf8("aa"),
                Bytes.of(new byte[] {(byte) 0x80}));
        for (int at : List.of(4, 2, 0, 3, 1)) {
            commit(new Row.Entry(keys.get(at), entry("x", 1, 1, "v").row()));
        }
        assertEquals(keys, allKeys(ALL, 1));
        assertEquals(keys, allKeys(UNSETTLED, 2));
    }

    @Test
    void dueRowsComeByTimeAndThenByKey() {
        Row.Entry deleted = tombstone("deleted", 1, 1);
        long time = deleted.row().state().writtenAt();
        commit(deleted, expiring("z", time - 1), expiring("x", time + 1), expiring("y", time + 1));
        commit(expiring("later", time + 2), expiring("never", KeyState.NEVER));
        assertEquals(keys("z", "deleted", "x", "y"), allKeys(KeySelection.Due.until(time + 1), 1));
        commit(entry("x", 1, 2, "no longer expires"));
        assertEquals(keys("z", "deleted", "y"), allKeys(KeySelection.Due.until(time + 1), 9));
    }

    @Test
    void aRangeEndsAtItsLimitOrWithLargeValues() {
        assertEquals(new RowPage(List.of(), false), range("", 2));
        Row.Entry a = entry("a", 1, 1, "a");
        Row.Entry b = tombstone("b", 1, 1);
        Row.Entry large = entry("c", 1, 1, "x".repeat(RowPage.MAX_BYTES));
        Row.Entry d = entry("d", 1, 1, "");
        commit(a, b, large, d);
        assertEquals(new RowPage(List.of(a, b), true), range("", 2));
        assertEquals(new RowPage(List.of(b, large), true), range("b", 9));
        assertEquals(new RowPage(List.of(d), false), range("d", 1));
    }

    @Test
    void settlesOnlyTheRowsUpToThePosition() {
        commit(entry("a", 1, 1, "a"), entry("b", 1, 1, "b"));
        await(store().commit(write(P + 1, entry("elsewhere", 1, 1, "e"))));
        long position = position();
        commit(entry("b", 1, 2, "b"), entry("c", 1, 1, "c"));
        assertEquals(keys("a", "b", "c"), allKeys(UNSETTLED, 2));
        await(store().settle(P, position));
        assertEquals(keys("b", "c"), allKeys(UNSETTLED, 2));
        assertEquals(1, await(store().listKeys(P + 1, UNSETTLED, 2)).keys().size());
        await(store().settle(P, position()));
        assertEquals(List.of(), allKeys(UNSETTLED, 2));
    }

    @Test
    void aNewOrClearedReplicaHasOnlyUnsettledRows() {
        assertTrue(unsettlesAll(Write.acceptorState(P, inEpoch(1), false)), "new");
        assertFalse(unsettlesAll(Write.acceptorState(P, inEpoch(1), false)));
        assertFalse(unsettlesAll(Write.acceptorState(P, inEpoch(2), false)));
        assertTrue(unsettlesAll(Write.acceptorState(P, inEpoch(4), false)), "has missed a config");
        assertTrue(unsettlesAll(Write.damage(P, inEpoch(4))), "damaged");
        assertTrue(unsettlesAll(Write.acceptorState(P, inEpoch(4), true)), "cleared");
    }

    private boolean unsettlesAll(Write write) {
        long before = position();
        await(store().settle(P, before));
        await(store().commit(write));
        await(store().settle(P, before));
        return page(UNSETTLED, 2).equals(KeyPage.ALL_UNSETTLED);
    }

    private static AcceptorState inEpoch(int epoch) {
        return new AcceptorState(
                Ballot.of(epoch, 1, 1), 1, Optional.of(PartitionConfig.of(epoch, WorkerSet.of(1, 2, 3))));
    }

    /** A listing gives all earlier rows their positions. */
    private long position() {
        page(UNSETTLED, 1);
        return await(store().settle(P, 0));
    }

    private List<Bytes> allKeys(KeySelection selection, int limit) {
        KeyPage page = page(selection, limit);
        assertTrue(page.keys().size() <= limit);
        List<Bytes> keys = new ArrayList<>(
                page.keys().stream().map(ReplicaResponse.RowSummary::key).toList());
        keys.addAll(page.hasMore() ? allKeys(selection.after(page.last()), limit) : List.of());
        return keys;
    }

    private static List<Bytes> keys(String... keys) {
        return Stream.of(keys).map(Bytes::utf8).toList();
    }

    private void commit(Row.Entry... entries) {
        await(store().commit(write(P, entries)));
    }

    private RangeDigest digest(String from, int limit) {
        return await(store().digest(P, Bytes.utf8(from), limit));
    }

    private static long digest(Row.Entry entry) {
        return RowDigest.of(entry.key(), entry.row(), 0);
    }

    private RowPage range(String from, int limit) {
        return await(store().readRange(P, Bytes.utf8(from), limit));
    }

    private KeyPage page(KeySelection selection, int limit) {
        return await(store().listKeys(P, selection, limit));
    }
}
