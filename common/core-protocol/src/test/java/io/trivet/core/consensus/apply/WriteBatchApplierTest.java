package io.trivet.core.consensus.apply;

import static io.trivet.core.consensus.apply.WriteBatchFixture.DELETE;
import static io.trivet.core.consensus.apply.WriteBatchFixture.etag;
import static io.trivet.core.consensus.apply.WriteBatchFixture.put;
import static io.trivet.core.consensus.apply.WriteBatchFixture.value;
import static io.trivet.core.consensus.replica.ConsensusFixtures.WALL_CLOCK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the row and the reply that each kind of write produces. */
class WriteBatchApplierTest {
    private final WriteBatchFixture key = new WriteBatchFixture();

    private static WriteReply reply(Kind kind, long etagStep, long version) {
        return new WriteReply(kind, etag(etagStep), version, 0, kind.isDecline() ? 0 : etagStep);
    }

    private static WriteReply deleted(long fencingNumber) {
        return new WriteReply(Kind.DELETED, RowStamp.NONE, 0, 0, fencingNumber);
    }

    private static WriteReply absent(Kind kind) {
        return new WriteReply(kind, RowStamp.NONE, 0, 0, 0);
    }

    @Test
    void eachWriteIsAnsweredWithItsOwnEtagAndVersion() {
        assertEquals(reply(Kind.CREATED, 1, 1), key.apply(put("a")));
        assertEquals(reply(Kind.REPLACED, 2, 2), key.apply(put("b")));
        assertEquals(reply(Kind.REPLACED, 3, 3), key.apply(put("b")));
        assertEquals(deleted(4), key.apply(DELETE));
        assertEquals(reply(Kind.CREATED, 5, 1), key.apply(put("c")));
        Row row = key.row();
        assertEquals(etag(5), row.stamp());
        assertEquals(etag(5), row.state().etag());
        assertEquals(1, row.state().version());
        assertEquals(value("c"), row.state().content());
        assertEquals(WALL_CLOCK, row.state().writtenAt());
    }

    @Test
    void aRestoreKeepsVersionAndExpiryButNeverLowersTheVersion() {
        Operation.Action restore = new Operation.Action.Put(
                Bytes.utf8("a"), "text/plain", 0, Optional.of(new Operation.Action.Saved(7, WALL_CLOCK + 5)));
        assertEquals(reply(Kind.CREATED, 1, 7), key.apply(restore));
        assertEquals(reply(Kind.REPLACED, 2, 8), key.apply(restore));
        assertEquals(WALL_CLOCK + 5, key.row().state().expiresAt());
    }

    @Test
    void aRecordedDeclineRestartsTheTombstoneGracePeriod() {
        key.send(WriteBatchFixture.operation(1, DELETE, Precondition.NONE), true);
        assertEquals(WALL_CLOCK, key.chosen(700_000).state().writtenAt());
        key.send(WriteBatchFixture.operation(2, DELETE, Precondition.NONE), true);
        assertEquals(WALL_CLOCK + 700_000, key.row().state().writtenAt());
    }

    @Test
    void stepsIncreaseAcrossBatches() {
        key.apply(put("a"));
        key.apply(put("b"));
        assertEquals(etag(2), key.chosen(1).stamp());
        assertEquals(reply(Kind.REPLACED, 3, 3), key.apply(put("c")));
        assertEquals(deleted(4), key.apply(DELETE));
        Row tombstone = key.chosen(1);
        assertTrue(tombstone.isTombstone());
        assertEquals(etag(4), tombstone.stamp());
        assertEquals(reply(Kind.CREATED, 5, 1), key.apply(put("d")));
    }

    @Test
    void aTouchKeepsTheEtagAndMovesTheVersion() {
        key.apply(put("a"));
        assertEquals(new WriteReply(Kind.TOUCHED, etag(1), 2, 0, 2), key.apply(new Operation.Action.Touch(500)));
        Row row = key.row();
        assertEquals(etag(2), row.stamp());
        assertEquals(etag(1), row.state().etag());
        assertEquals(WALL_CLOCK + 500, row.state().expiresAt());
        assertEquals(value("a"), row.state().content());
    }

    @Test
    void aPutResetsTheTimeToLive() {
        key.apply(new Operation.Action.Put(Bytes.utf8("a"), "text/x", 500));
        assertEquals(WALL_CLOCK + 500, key.row().state().expiresAt());
        key.apply(put("b"));
        assertEquals(KeyState.NEVER, key.row().state().expiresAt());
    }

    @Test
    void eachChangeTicksTheClock() {
        key.apply(put("a"));
        key.apply(new Operation.Action.Touch(500));
        key.apply(DELETE);
        key.apply(DELETE);
        assertEquals(3, key.row().state().fencingNumber());
    }

    @Test
    void aDeclineChangesNothing() {
        assertEquals(absent(Kind.ABSENT), key.apply(DELETE));
        assertEquals(absent(Kind.ABSENT), key.apply(new Operation.Action.Touch(500)));
        assertEquals(absent(Kind.PRECONDITION_FAILED), key.apply(put("a"), Precondition.ifPresent()));
        assertEquals(absent(Kind.VERSION_CONFLICT), key.apply(put("a"), Precondition.ifNextVersion(2)));
        assertFalse(key.changed());
    }

    @Test
    void aDeclineReportsTheCurrentState() {
        key.apply(put("a"));
        assertEquals(reply(Kind.PRECONDITION_FAILED, 1, 1), key.apply(put("b"), Precondition.ifAbsent()));
        assertEquals(reply(Kind.VERSION_CONFLICT, 1, 1), key.apply(DELETE, Precondition.ifNextVersion(1)));
        assertEquals(value("a"), key.row().state().content());
        assertEquals(etag(1), key.row().stamp());
    }

    @Test
    void aPreconditionSeesEarlierWritesOfTheBatch() {
        RowStamp first = key.apply(put("a")).etag();
        assertEquals(
                Kind.REPLACED, key.apply(put("b"), Precondition.ifMatch(first)).kind());
        assertEquals(
                Kind.PRECONDITION_FAILED,
                key.apply(put("c"), Precondition.ifMatch(first)).kind());
    }

    @Test
    void anExpiredValueIsDeletedFirst() {
        key.apply(new Operation.Action.Put(Bytes.utf8("a"), "text/x", 500));
        key.chosen(500);
        key.expireIfDue();
        assertEquals(reply(Kind.CREATED, 3, 1), key.apply(put("b")));
        assertEquals(3, key.row().state().fencingNumber());
    }

    @Test
    void expiryAloneMakesATombstone() {
        key.apply(new Operation.Action.Put(Bytes.utf8("a"), "text/x", 500));
        key.chosen(500);
        key.expireIfDue();
        assertTrue(key.changed());
        assertEquals(absent(Kind.ABSENT), key.apply(DELETE));
        assertTrue(key.row().isTombstone());
        assertEquals(etag(2), key.row().stamp());
    }

    @Test
    void anUnexpiredValueStays() {
        key.apply(new Operation.Action.Put(Bytes.utf8("a"), "text/x", 500));
        key.chosen(499);
        key.expireIfDue();
        assertFalse(key.changed());
    }

    @Test
    void anIncrementOfAnAbsentKeyCountsFromZero() {
        assertEquals(new WriteReply(Kind.CREATED, etag(1), 1, -5, 1), key.apply(new Operation.Action.Increment(-5)));
        assertEquals(new WriteReply(Kind.REPLACED, etag(2), 2, 2, 2), key.apply(new Operation.Action.Increment(7)));
        assertEquals(
                new KeyState.Content.Value(Bytes.utf8("2"), "text/plain"),
                key.row().state().content());
    }

    @Test
    void anIncrementKeepsTypeAndTimeToLive() {
        key.apply(new Operation.Action.Put(Bytes.utf8("41"), "text/x", 500));
        assertEquals(42, key.apply(new Operation.Action.Increment(1)).counter());
        assertEquals(value("42"), key.row().state().content());
        assertEquals(WALL_CLOCK + 500, key.row().state().expiresAt());
    }

    @ParameterizedTest
    @CsvSource({"007, 8", "+5, 6", "-1, 0", "9223372036854775806, 9223372036854775807"})
    void incrementsSignedAsciiDigits(String before, long after) {
        key.apply(put(before));
        assertEquals(after, key.apply(new Operation.Action.Increment(1)).counter());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "x", " 1", "1.0", "0x1", "1-2", "1_000", "٣", "１", "9223372036854775808"})
    void declinesToIncrementOtherText(String before) {
        key.apply(put(before));
        assertEquals(reply(Kind.NOT_A_NUMBER, 1, 1), key.apply(new Operation.Action.Increment(1)));
        assertEquals(value(before), key.row().state().content());
    }

    @Test
    void declinesAnIncrementThatOverflows() {
        key.apply(put(Long.toString(Long.MAX_VALUE)));
        assertEquals(reply(Kind.NOT_A_NUMBER, 1, 1), key.apply(new Operation.Action.Increment(1)));
        key.apply(put(Long.toString(Long.MIN_VALUE)));
        assertEquals(reply(Kind.NOT_A_NUMBER, 2, 2), key.apply(new Operation.Action.Increment(-1)));
    }
}
