package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentOperationsTest {
    private static final long NO_CUTOFF = 0;
    private static final int NO_CAP = 1_000;
    private static final Predicate<RecentOperations.Entry> NONE_ANSWERED = recorded -> false;
    private static final OperationId OLD = OperationId.of(5, 1, 1);
    /** This id is the newest only under unsigned comparison. */
    private static final OperationId NEW = OperationId.of(0xFFFF_FFFF_FFFFL, 2, 2);

    private static OperationId id(long time) {
        return OperationId.of(time, 0, 0);
    }

    private static List<RecentOperations.Entry> recorded(long... times) {
        List<RecentOperations.Entry> all = new ArrayList<>();
        for (long time : times) {
            all.add(new RecentOperations.Entry(
                    id(time), 1, 2, new WriteReply(WriteReply.Kind.CREATED, RowStamp.NONE, 1, 0, 9)));
        }
        return all;
    }

    private static RecentOperations of(long... times) {
        return new RecentOperations(recorded(times), OperationId.NONE);
    }

    private static void assertKeeps(RecentOperations recent, long... times) {
        assertEquals(recorded(times), recent.operations());
    }

    @Test
    void anIdIsFoundWhileItIsKept() {
        RecentOperations recent = of(10, 20);
        assertEquals(Optional.of(recorded(20).get(0)), recent.find(id(20)));
        assertEquals(Optional.empty(), recent.find(id(15)));
        assertEquals(Optional.empty(), RecentOperations.droppedUpTo(id(20)).find(id(20)));
    }

    @Test
    void theNewestIdIsTheHighestOfThoseKeptAndDropped() {
        assertEquals(OperationId.NONE, RecentOperations.NONE.newestId());
        assertEquals(id(30), of(10, 30, 20).newestId());
        assertEquals(id(40), new RecentOperations(recorded(10), id(40)).newestId());
    }

    @Test
    void appendsNewEntries() {
        RecentOperations recent = of(10, 30).with(recorded(20, 40), NO_CAP, NO_CUTOFF, NONE_ANSWERED);
        assertKeeps(recent, 10, 30, 20, 40);
        assertEquals(OperationId.NONE, recent.newestDroppedId());
    }

    @Test
    void dropsEntriesBeforeTheCutoff() {
        RecentOperations recent = of(19, 30, 10, 20).with(recorded(40), NO_CAP, 20, NONE_ANSWERED);
        assertKeeps(recent, 30, 20, 40);
        assertEquals(id(19), recent.newestDroppedId());
    }

    @Test
    void dropsTheOldestEntriesAboveTheCap() {
        RecentOperations recent = of(30, 10, 20, 40).with(recorded(50), 3, NO_CUTOFF, NONE_ANSWERED);
        assertKeeps(recent, 20, 40, 50);
        assertEquals(id(30), recent.newestDroppedId(), "the newest of those dropped, not the last");
    }

    @Test
    void dropsAnsweredEntriesFirst() {
        Predicate<RecentOperations.Entry> answered = recorded -> recorded.id().timeMillis() >= 30;
        RecentOperations recent = of(10, 20, 30, 40, 50).with(recorded(60), 4, NO_CUTOFF, answered);
        assertKeeps(recent, 10, 20, 50, 60);
        assertEquals(id(40), recent.newestDroppedId());
    }

    @Test
    void entriesOfAFailedGatewayDoNotDisplaceTheNewestEntries() {
        RecentOperations recent = of(LongStream.rangeClosed(1, 50).toArray());
        for (long time = 51; time <= 150; time++) {
            recent = recent.with(
                    recorded(time), 50, NO_CUTOFF, entry -> entry.id().timeMillis() > 50);

            assertTrue(id(time - 24).isAbove(recent.newestDroppedId()), "a retry is too old after write " + time);
        }
    }

    @Test
    void dropsTheOldestAfterTheAnswered() {
        Predicate<RecentOperations.Entry> answered = recorded -> recorded.id().equals(id(40));
        RecentOperations recent = of(10, 20, 30, 40).with(recorded(50), 2, NO_CUTOFF, answered);
        assertKeeps(recent, 30, 50);
        assertEquals(id(40), recent.newestDroppedId());
    }

    @Test
    void keepsAnsweredEntriesWithinTheCap() {
        RecentOperations recent = of(10, 20).with(recorded(30), 3, NO_CUTOFF, recorded -> true);
        assertKeeps(recent, 10, 20, 30);
    }

    @Test
    void appliesTheCutoffBeforeTheCap() {
        RecentOperations recent = of(10, 20, 30).with(recorded(40), 3, 15, NONE_ANSWERED);
        assertKeeps(recent, 20, 30, 40);
        assertEquals(id(10), recent.newestDroppedId());
    }

    @Test
    void alwaysKeepsAddedEntries() {
        RecentOperations recent = of(10, 20).with(recorded(1, 2, 3), 2, 15, recorded -> true);
        assertKeeps(recent, 1, 2, 3);
        assertEquals(id(20), recent.newestDroppedId());
    }

    @Test
    void theNewestDroppedIdNeverDecreases() {
        RecentOperations recent =
                new RecentOperations(recorded(10), id(90)).with(recorded(100), NO_CAP, 20, NONE_ANSWERED);
        assertKeeps(recent, 100);
        assertEquals(id(90), recent.newestDroppedId());
    }

    private static RecentOperations.Entry extremeEntry(OperationId id, WriteReply.Kind kind) {
        RowStamp etag = new RowStamp(Ballot.of(Ballot.MAX_EPOCH, Ballot.MAX_ROUND, Ballot.MAX_WORKER), Long.MIN_VALUE);
        return new RecentOperations.Entry(id, -1, Integer.MIN_VALUE, new WriteReply(kind, etag, Long.MAX_VALUE, -7, 9));
    }

    @Test
    void aPackedListEqualsItsSource() {
        List<RecentOperations.Entry> all = Arrays.stream(WriteReply.Kind.values())
                .map(kind -> extremeEntry(OLD, kind))
                .toList();
        assertEquals(all, PackedOperations.of(all));
        assertEquals(PackedOperations.of(all), all);
        assertEquals(all.hashCode(), PackedOperations.of(all).hashCode());
        assertNotEquals(PackedOperations.of(all), PackedOperations.of(all.subList(1, all.size())));
        assertSame(PackedOperations.NONE, PackedOperations.of(List.of()));
    }

    @Test
    void aPackedListFindsItsNewestId() {
        RecentOperations.Entry old = extremeEntry(OLD, WriteReply.Kind.CREATED);
        RecentOperations.Entry young = extremeEntry(NEW, WriteReply.Kind.DELETED);
        assertEquals(NEW, PackedOperations.of(List.of(old, young, old)).newestId());
        assertEquals(NEW, PackedOperations.of(List.of(young, old)).newestId());
        assertEquals(OperationId.NONE, PackedOperations.NONE.newestId());
    }
}
