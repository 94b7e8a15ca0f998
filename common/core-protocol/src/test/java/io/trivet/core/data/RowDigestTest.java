package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RowDigestTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final Row ROW = TestRows.entry("key", 3, 9, "value").row();

    @Test
    void everyFieldCounts() {
        KeyState s = ROW.state();
        KeyClock clock = new KeyClock(1, Bytes.utf8("shared"));
        KeyState.Content typed = new KeyState.Content.Value(Bytes.utf8("value"), "text/html");
        List<KeyState> states = List.of(
                s,
                state(s, KeyState.Content.TOMBSTONE, s.etag(), s.version(), s.expiresAt(), s.writtenAt()),
                state(s, typed, s.etag(), s.version(), s.expiresAt(), s.writtenAt()),
                state(s, s.content(), TestRows.stamp(1, 1), s.version(), s.expiresAt(), s.writtenAt()),
                state(s, s.content(), s.etag(), 8, s.expiresAt(), s.writtenAt()),
                state(s, s.content(), s.etag(), s.version(), 5, s.writtenAt()),
                state(s, s.content(), s.etag(), s.version(), s.expiresAt(), 5),
                new KeyState(s.content(), s.etag(), s.version(), s.expiresAt(), s.writtenAt(), clock, s.recent()),
                new KeyState(
                        s.content(),
                        s.etag(),
                        s.version(),
                        s.expiresAt(),
                        s.writtenAt(),
                        s.clock(),
                        RecentOperations.NONE));
        Set<Long> digests = new HashSet<>();
        states.forEach(state -> digests.add(RowDigest.of(KEY, new Row(ROW.stamp(), state), 0)));
        digests.add(RowDigest.of(KEY, new Row(TestRows.stamp(3, 10), s), 0));
        digests.add(RowDigest.of(Bytes.utf8("kez"), ROW, 0));
        assertEquals(states.size() + 2, digests.size());
    }

    @Test
    void everyFieldOfARecentOperationCounts() {
        WriteReply reply = new WriteReply(WriteReply.Kind.CREATED, RowStamp.NONE, 1, 1, 0);
        OperationId id = TestRows.SOME_ID;
        RecentOperations.Entry one = new RecentOperations.Entry(id, 1, 1, reply);
        RecentOperations.Entry two = new RecentOperations.Entry(TestRows.OLDER_ID, 1, 1, reply);
        List<List<RecentOperations.Entry>> lists = new ArrayList<>(List.of(
                List.of(one),
                List.of(two),
                List.of(one, two),
                List.of(two, one),
                List.of(one, one),
                List.of(new RecentOperations.Entry(id, 2, 1, reply)),
                List.of(new RecentOperations.Entry(id, 1, 2, reply)),
                List.of(new RecentOperations.Entry(
                        id, 1, 1, new WriteReply(WriteReply.Kind.CREATED, TestRows.stamp(1, 1), 1, 1, 0))),
                List.of(new RecentOperations.Entry(
                        id, 1, 1, new WriteReply(WriteReply.Kind.CREATED, RowStamp.NONE, 2, 1, 0))),
                List.of(new RecentOperations.Entry(
                        id, 1, 1, new WriteReply(WriteReply.Kind.CREATED, RowStamp.NONE, 1, 1, 1))),
                List.of(new RecentOperations.Entry(
                        id, 1, 1, new WriteReply(WriteReply.Kind.CREATED, RowStamp.NONE, 1, 2, 0)))));
        for (WriteReply.Kind kind : EnumSet.complementOf(EnumSet.of(WriteReply.Kind.CREATED))) {
            lists.add(List.of(new RecentOperations.Entry(id, 1, 1, new WriteReply(kind, RowStamp.NONE, 1, 1, 0))));
        }
        Set<Long> digests = new HashSet<>();
        lists.forEach(list -> digests.add(with(new RecentOperations(list, OperationId.NONE))));
        digests.add(with(new RecentOperations(List.of(one), id)));
        assertEquals(lists.size() + 1, digests.size());
    }

    @Test
    void theFencingNumberCounts() {
        assertNotEquals(with(KeyClock.of(1)), with(KeyClock.of(2)));
    }

    @Test
    void equalChangesOfTwoKeysDoNotCancelEachOther() {
        Row newer = ROW.withBallot(TestRows.stamp(4, 9).ballot());
        long a = RowDigest.of(Bytes.utf8("a"), ROW, 0) ^ RowDigest.of(Bytes.utf8("a"), newer, 0);
        long b = RowDigest.of(Bytes.utf8("b"), ROW, 0) ^ RowDigest.of(Bytes.utf8("b"), newer, 0);
        assertNotEquals(a, b);
    }

    @Test
    void oneChangedBitFlipsAboutHalfOfTheDigest() {
        long flipped = 0;
        for (int bit = 0; bit < Long.SIZE; bit++) {
            flipped += Long.bitCount(withVersion(0) ^ withVersion(1L << bit));
        }
        assertEquals(Long.SIZE / 2.0, (double) flipped / Long.SIZE, 3);
    }

    private static KeyState state(
            KeyState s, KeyState.Content content, RowStamp etag, long version, long expiresAt, long writtenAt) {
        return new KeyState(content, etag, version, expiresAt, writtenAt, s.clock(), s.recent());
    }

    private static long with(RecentOperations recent) {
        KeyState s = ROW.state();
        KeyState state =
                new KeyState(s.content(), s.etag(), s.version(), s.expiresAt(), s.writtenAt(), s.clock(), recent);
        return RowDigest.of(KEY, new Row(ROW.stamp(), state), 0);
    }

    private static long with(KeyClock clock) {
        KeyState s = ROW.state();
        KeyState state =
                new KeyState(s.content(), s.etag(), s.version(), s.expiresAt(), s.writtenAt(), clock, s.recent());
        return RowDigest.of(KEY, new Row(ROW.stamp(), state), 0);
    }

    private static long withVersion(long version) {
        KeyState s = ROW.state();
        return RowDigest.of(
                KEY, new Row(ROW.stamp(), state(s, s.content(), s.etag(), version, s.expiresAt(), s.writtenAt())), 0);
    }
}
