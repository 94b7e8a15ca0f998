package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordsTest {
    private static final OperationId OLD = OperationId.of(5, 1, 1);
    /** This id is the newest only under unsigned comparison. */
    private static final OperationId NEW = OperationId.of(0xFFFF_FFFF_FFFFL, 2, 2);

    private static RecentOperations.Entry recorded(OperationId id, WriteReply.Kind kind) {
        Stamp etag = new Stamp(Ballot.of(Ballot.MAX_EPOCH, Ballot.MAX_ROUND, Ballot.MAX_WORKER), Long.MIN_VALUE);
        return new RecentOperations.Entry(id, -1, Integer.MIN_VALUE, new WriteReply(kind, etag, Long.MAX_VALUE, -7));
    }

    @Test
    void givesBackWhatItWasMadeOf() {
        List<RecentOperations.Entry> all = Arrays.stream(WriteReply.Kind.values())
                .map(kind -> recorded(OLD, kind))
                .toList();
        assertEquals(all, RecentOperations.PackedList.of(all));
        assertEquals(RecentOperations.PackedList.of(all), all);
        assertEquals(all.hashCode(), RecentOperations.PackedList.of(all).hashCode());
        assertNotEquals(
                RecentOperations.PackedList.of(all), RecentOperations.PackedList.of(all.subList(1, all.size())));
        assertSame(RecentOperations.PackedList.NONE, RecentOperations.PackedList.of(List.of()));
    }

    @Test
    void theNewestIdIsFoundWhereverItIs() {
        RecentOperations.Entry old = recorded(OLD, WriteReply.Kind.CREATED);
        RecentOperations.Entry young = recorded(NEW, WriteReply.Kind.DELETED);
        assertEquals(
                NEW, RecentOperations.PackedList.of(List.of(old, young, old)).newestId());
        assertEquals(NEW, RecentOperations.PackedList.of(List.of(young, old)).newestId());
        assertEquals(OperationId.NONE, RecentOperations.PackedList.NONE.newestId());
    }
}
