package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PartitionMetadataTest {
    private static final OperationId ID = OperationId.of(50, 0, 0);
    private static final KeyClock CLOCK = KeyClock.of(2);
    private static final PartitionMetadata METADATA = new PartitionMetadata(
            ID, 2, new RowStamp(Ballot.of(1, 1, 1), 9), 77, Bytes.utf8("sites"), Bytes.EMPTY, 1_000);
    private static final RowStamp STAMP = new RowStamp(Ballot.of(1, 2, 3), 4);

    private static Row tombstone(RecentOperations recent, KeyClock clock) {
        return new Row(STAMP, new KeyState(KeyState.Content.TOMBSTONE, STAMP, 0, KeyState.NEVER, 0, clock, recent));
    }

    private static RecentOperations recent(long kept, long dropped) {
        WriteReply reply = new WriteReply(WriteReply.Kind.DELETED, RowStamp.NONE, 0, 0, 0);
        RecentOperations.Entry recorded = new RecentOperations.Entry(OperationId.of(kept, 0, 0), 1, 2, reply);
        return new RecentOperations(List.of(recorded), OperationId.of(dropped, 0, 0));
    }

    @Test
    void isEmptyWithoutARow() {
        assertEquals(PartitionMetadata.NONE, PartitionMetadata.of(Optional.empty()));
    }

    @Test
    void roundTripsThroughARow() {
        KeyState state = METADATA.toState();
        assertEquals(METADATA, PartitionMetadata.of(Optional.of(new Row(STAMP, state))));
        assertFalse(new Row(STAMP, state).isTombstone(), "a tombstone would be purged");
        assertFalse(state.isExpired(Long.MAX_VALUE - 1));
    }

    @Test
    void coversTheDecisionsOfTransactions() {
        KeyState state = tombstone(recent(10, 5), CLOCK)
                .state()
                .withTransactions(new IntentAndDecisions(Optional.empty(), recent(70, 60)));
        assertEquals(
                OperationId.of(70, 0, 0),
                METADATA.covering(new Row(STAMP, state)).newestId());
    }

    @Test
    void coversKeptAndDroppedIds() {
        assertEquals(OperationId.of(70, 0, 0), covering(recent(70, 60)));
        assertEquals(OperationId.of(80, 0, 0), covering(recent(70, 80)));
        assertEquals(ID, covering(recent(10, 20)), "it is never lowered");
    }

    private static OperationId covering(RecentOperations recent) {
        return METADATA.covering(tombstone(recent, CLOCK)).newestId();
    }

    @Test
    void coversTheClockOfAPurgedRow() {
        KeyClock later = KeyClock.of(3);
        assertEquals(
                later,
                METADATA.covering(tombstone(RecentOperations.NONE, later))
                        .absentKeyState()
                        .clock());
        assertEquals(
                CLOCK,
                METADATA.covering(tombstone(RecentOperations.NONE, KeyClock.NONE))
                        .absentKeyState()
                        .clock());
    }

    @Test
    void coversTheStampOfAPurgedRow() {
        Row purged = tombstone(RecentOperations.NONE, CLOCK);
        assertEquals(STAMP, METADATA.covering(purged).highestStamp());
        PartitionMetadata higher = METADATA.covering(purged.withBallot(Ballot.of(2, 1, 1)));
        assertEquals(higher, higher.covering(purged), "it is never lowered");
    }

    @Test
    void anAbsentKeyInheritsTheWatermark() {
        KeyState absent = METADATA.absentKeyState();
        assertFalse(absent.isPresent());
        assertEquals(0, absent.version());
        assertEquals(CLOCK, absent.clock());
        assertEquals(RecentOperations.droppedUpTo(ID), absent.recent());
    }
}
