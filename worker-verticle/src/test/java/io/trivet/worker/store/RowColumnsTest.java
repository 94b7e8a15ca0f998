package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.OLDER_ID;
import static io.trivet.core.data.TestRows.SOME_ID;
import static io.trivet.core.data.TestRows.stamp;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Every possible row must survive a round trip. A row that cannot be stored would take its lane down repeatedly. */
@ExtendWith(SharedPostgresExtension.class)
class RowColumnsTest {
    private static final int P = 4;
    private static final Bytes KEY = Bytes.utf8("key");
    private static final RowStamp STAMP = stamp(1, 1);

    private TestDatabase database;
    private EventLoopStore store;

    @BeforeEach
    void connect(TestDatabase shared) {
        database = shared;
        store = database.start().connect();
    }

    private static Row row(KeyState.Content content, KeyClock clock, RecentOperations recent) {
        return new Row(STAMP, new KeyState(content, STAMP, 1, KeyState.NEVER, 1_700_000_000_000L, clock, recent));
    }

    private static Row value(byte[] bytes, String type) {
        return row(new KeyState.Content.Value(Bytes.of(bytes), type), KeyClock.NONE, RecentOperations.NONE);
    }

    private void assertRoundTrip(Row row) {
        assertRoundTrip(KEY, row);
    }

    private void assertRoundTrip(Bytes key, Row row) {
        List<Row.Entry> entries = List.of(new Row.Entry(key, row));
        assertEquals(List.of(RowStatus.STORED), commit(entries), "stored");
        assertEquals(row, await(store.read(P, List.of(key))).get(0).orElseThrow());
        assertEquals(List.of(RowStatus.STORED), commit(entries), "storing the same row again succeeds");
        long digest = await(store.digest(P, key, 1)).digest();
        assertEquals(RowDigest.of(key, row, 0), digest);
    }

    private List<RowStatus> commit(List<Row.Entry> entries) {
        return await(store.commit(write(P, entries.toArray(Row.Entry[]::new)))).rows();
    }

    @Test
    void theTombstoneOfAnAbsentKey() {
        assertRoundTrip(new Row(STAMP, KeyState.absent(0, OLDER_ID)));
    }

    @Test
    void partitionMetadata() {
        PartitionMetadata metadata =
                new PartitionMetadata(SOME_ID, 7, STAMP, 1L << 48, Bytes.utf8("sites"), Bytes.EMPTY, 5);
        assertRoundTrip(PartitionMetadata.KEY, new Row(STAMP, metadata.toState()));
    }

    @Test
    void anEmptyValueIsNotATombstone() {
        assertRoundTrip(value(new byte[0], ""));
    }

    @Test
    void textThatPostgresWouldRefuse() {
        assertRoundTrip(value(new byte[] {0, 1, -1}, "text/\0plain"));
    }

    @Test
    void aValueOfAMegabyte() {
        byte[] bytes = new byte[1 << 20];
        new SplittableRandom(1).nextBytes(bytes);
        assertRoundTrip(value(bytes, "application/octet-stream"));
    }

    @Test
    void theLongestKey() {
        byte[] key = new byte[PostgresStore.MAX_KEY_BYTES];
        new SplittableRandom(2).nextBytes(key);
        assertRoundTrip(Bytes.of(key), value(new byte[] {1}, "a/b"));
        byte[] longer = new byte[PostgresStore.MAX_KEY_BYTES + 1];
        Row.Entry tooLong = new Row.Entry(Bytes.of(longer), value(new byte[] {1}, "a/b"));
        assertThrows(IllegalArgumentException.class, () -> store.store().commit(write(P, tooLong)));
    }

    @Test
    void theLargestNumbers() {
        RowStamp greatest =
                new RowStamp(Ballot.of(Ballot.MAX_EPOCH, Ballot.MAX_ROUND, Ballot.MAX_WORKER), Long.MAX_VALUE);
        KeyState state = new KeyState(
                new KeyState.Content.Value(Bytes.EMPTY, "t"),
                new RowStamp(greatest.ballot(), 1),
                Long.MAX_VALUE,
                Long.MAX_VALUE - 1,
                Long.MAX_VALUE,
                KeyClock.of(Long.MAX_VALUE),
                RecentOperations.NONE);
        assertRoundTrip(new Row(greatest, state));
        assertEquals(1, database.sql("select * from entries").size(), "and psql can show it");
    }

    @Test
    void clocks() {
        List<KeyClock> clocks = List.of(KeyClock.NONE, KeyClock.of(1), new KeyClock(2, Bytes.utf8("shared")));
        for (int i = 0; i < clocks.size(); i++) {
            assertRoundTrip(
                    Bytes.utf8("key-" + i), row(KeyState.Content.TOMBSTONE, clocks.get(i), RecentOperations.NONE));
        }
    }

    @Test
    void manyRecentOperations() {
        List<RecentOperations.Entry> operations = new ArrayList<>();
        for (int i = 0; i < 128; i++) {
            WriteReply reply = new WriteReply(WriteReply.Kind.values()[i % 9], stamp(i / 10, i), i, i * 1_000L, 0);
            operations.add(new RecentOperations.Entry(SOME_ID, i, -i, reply));
        }
        assertRoundTrip(row(
                KeyState.Content.TOMBSTONE, KeyClock.NONE, new RecentOperations(List.copyOf(operations), OLDER_ID)));
    }
}
