package io.trivet.core.consensus.apply;

import static io.trivet.core.consensus.apply.WriteBatchFixture.DELETE;
import static io.trivet.core.consensus.apply.WriteBatchFixture.etag;
import static io.trivet.core.consensus.apply.WriteBatchFixture.operation;
import static io.trivet.core.consensus.apply.WriteBatchFixture.put;
import static io.trivet.core.consensus.apply.WriteBatchFixture.reply;
import static io.trivet.core.consensus.replica.ConsensusFixtures.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests, through {@link WriteBatchApplier}, that each write is applied exactly once. */
class IdempotencyCheckTest {
    private static final long AHEAD =
            ConsensusSettings.DEFAULT.times().retention().maxIdAheadMillis();
    private static final Operation WRITE = operation(5, put("a"), Precondition.NONE);
    private static final Operation DECLINED = operation(5, put("b"), Precondition.ifAbsent());

    private final WriteBatchFixture key = new WriteBatchFixture();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDuplicateAlwaysGetsTheOriginalReply(boolean mayBeDuplicate) {
        OperationOutcome first = key.send(WRITE, false);
        key.apply(put("z"));
        assertEquals(first, key.send(WRITE, mayBeDuplicate), "in the same batch");
        key.chosen(1);
        key.apply(DELETE);
        key.chosen(1);
        assertEquals(first, key.send(WRITE, mayBeDuplicate), "in a later one");
        assertFalse(key.changed());
    }

    @Test
    void aRepeatedIncrementCountsOnce() {
        Operation increment = operation(5, new Operation.Action.Increment(3), Precondition.NONE);
        assertEquals(3, reply(key.send(increment, false)).counter());
        key.chosen(1);
        assertEquals(3, reply(key.send(increment, true)).counter());
        assertEquals(5, key.apply(new Operation.Action.Increment(2)).counter());
    }

    @Test
    void anotherRequestUnderTheSameIdIsDeclinedAndLeavesNoTrace() {
        key.send(WRITE, false);
        key.chosen(1);
        Operation other = operation(5, put("other"), Precondition.NONE);
        assertEquals(new WriteReply(Kind.ANOTHER_REQUEST, etag(1), 1, 0, 0), reply(key.send(other, true)));
        assertFalse(key.changed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdNotAboveTheNewestDroppedIsTooOld(boolean mayBeDuplicate) {
        key.withWatermark(id(5), 0);
        assertEquals(Rejected.tooOld(id(5)), key.send(operation(4, put("a"), Precondition.NONE), mayBeDuplicate));
        assertEquals(Rejected.tooOld(id(5)), key.send(WRITE, mayBeDuplicate));
        assertFalse(key.changed());
        assertEquals(
                Kind.CREATED,
                reply(key.send(operation(6, put("a"), Precondition.NONE), mayBeDuplicate))
                        .kind());
    }

    @Test
    void anIdOlderThanTheRetryHorizonIsDroppedAndThenTooOld() {
        key.send(WRITE, false);
        long retry = ConsensusSettings.DEFAULT.times().retention().retryHorizonMillis();
        key.chosen(retry + 6);
        key.send(operation(retry + 6, put("b"), Precondition.NONE), false);
        assertEquals(id(5), key.chosen(1).state().recent().newestDroppedId());
        assertEquals(Rejected.tooOld(id(retry + 6)), key.send(WRITE, true), "reports the newest id");
    }

    @Test
    void acceptsAnOldIdIfNoneWasDropped() {
        assertEquals(
                Kind.CREATED,
                reply(key.send(operation(-1_000_000, put("a"), Precondition.NONE), true))
                        .kind());
    }

    @Test
    void rejectsAnIdTooFarInTheFuture() {
        OperationOutcome refused = Rejected.because(Reason.ID_FROM_THE_FUTURE);
        assertEquals(refused, key.send(operation(AHEAD + 1, put("a"), Precondition.NONE), false));
        assertEquals(refused, key.send(operation(AHEAD + 1, put("a"), Precondition.ifPresent()), true));
        assertFalse(key.changed());
        assertEquals(
                Kind.CREATED,
                reply(key.send(operation(AHEAD, put("a"), Precondition.NONE), false))
                        .kind());
    }

    @Test
    void theNewestIdOfTheRowCountsAsAClockToo() {
        key.withWatermark(id(500), 0);
        Operation ahead = operation(AHEAD + 500, put("a"), Precondition.NONE);
        assertEquals(Kind.CREATED, reply(key.send(ahead, false)).kind());
    }

    @Test
    void recordsTheDeclineOfAPossibleDuplicate() {
        key.apply(put("a"));
        key.chosen(1);
        OperationOutcome declined = key.send(DECLINED, true);
        assertEquals(Kind.PRECONDITION_FAILED, reply(declined).kind());
        assertTrue(key.changed());
        key.chosen(1);
        key.apply(DELETE);
        assertEquals(declined, key.send(DECLINED, false), "although the condition holds now");
    }

    @Test
    void doesNotRecordTheDeclineOfAnOnlyAttempt() {
        key.apply(put("a"));
        key.chosen(1);
        assertEquals(Kind.PRECONDITION_FAILED, reply(key.send(DECLINED, false)).kind());
        assertFalse(key.changed());
        key.apply(DELETE);
        assertEquals(Kind.CREATED, reply(key.send(DECLINED, false)).kind());
    }

    @Test
    void aRecordedDeclineMovesTheStampAndNothingElse() {
        key.apply(put("a"));
        Row before = key.chosen(1);
        key.send(DECLINED, true);
        Row after = key.row();
        assertEquals(etag(2), after.stamp());
        assertEquals(before.state().etag(), after.state().etag());
        assertEquals(before.state().version(), after.state().version());
        assertEquals(before.state().content(), after.state().content());
        assertEquals(before.state().writtenAt(), after.state().writtenAt());
        assertEquals(before.state().clock(), after.state().clock());
    }

    @Test
    void aRecordedDeclineOfAnAbsentKeyLeavesItAbsent() {
        assertEquals(
                Kind.ABSENT,
                reply(key.send(operation(5, DELETE, Precondition.NONE), true)).kind());
        assertTrue(key.row().isTombstone());
        assertEquals(0, key.row().state().version());
    }

    @Test
    void aNewKeyInheritsThePurgeWatermark() {

        key.withWatermark(id(5), 2);
        key.send(operation(7, put("a"), Precondition.NONE), false);
        Row row = key.chosen(1);
        assertEquals(id(5), row.state().recent().newestDroppedId());
        assertEquals(3, row.state().fencingNumber());
        Operation late = operation(3, put("late"), Precondition.NONE);
        assertEquals(Rejected.tooOld(id(7)), key.send(late, false), "the id may have been purged with the key");
    }

    @Test
    void aTransactionDoesNotPassTheTimeOfItsAnchorOnToOtherKeys() {
        assertEquals(
                Kind.CREATED,
                key.commit(operation(2 * AHEAD, put("a"), Precondition.NONE)).kind());
        key.commit(WRITE);
        assertEquals(WRITE.id(), key.row().state().newestId());
    }
}
