package io.trivet.core.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.StoredHistory;
import io.trivet.core.data.WriteReply;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.history.VersionList;
import io.trivet.core.quota.KeyQuota;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.undo.KeyUndo;
import io.trivet.core.undo.KeyUndo.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the versions that writes leave behind, and what an undo makes of them. */
class HistoryRecorderTest {
    private static final long AGE = 60_000;
    private static final HistoryRule RULE = new HistoryRule(Bytes.EMPTY, 4, AGE, 0, AGE);
    private static final UUID LEASE = new UUID(0, 1);

    private Row row = new Row(RowStamp.NONE, PartitionMetadata.NONE.absentKeyState());
    private boolean keeps = true;
    private DiskLevel disks = DiskLevel.OK;
    private long now = ConsensusFixtures.WALL_CLOCK;
    private int operations;

    @Test
    void recordsThePreviousValueAndEachWriteOfABatch() {
        keeps = false;
        apply(put("1"));
        assertEquals(StoredHistory.NONE, row.state().history());
        keeps = true;
        apply(
                new Action.Increment(1),
                new Action.Delete(),
                new Action.Delete(),
                new Action.Put(Bytes.utf8("x"), "", 5),
                new Action.Touch(6));
        now += 100;
        apply();

        assertEquals("EARLIER =1, INCREMENT =2, DELETE deleted, PUT =x, EXPIRE deleted", describe());
        assertEquals(
                history().entries().get(3).state().expiresAt(),
                history().present().time());
        assertFalse(history().isTruncated());
        assertEquals(Verdict.EXPIRED, verdictOnLastChange());
    }

    @Test
    void isBoundedInVersionsAndBytes() {
        long start = now;
        apply(put("1"), put("2"), put("3"), put("4"), put("5"), put("6"));
        assertEquals("PUT =2, PUT =3, PUT =4, PUT =5, PUT =6", describe());
        assertEquals(
                Verdict.TRUNCATED,
                KeyUndo.of(history(), Optional.of(start), now).orElseThrow().verdict(now));

        Action largest = put("x".repeat(HistoryEntry.MAX_VALUE_BYTES));
        apply(largest, largest, largest, put("7"));
        assertTrue(row.state().history().bytes().length() <= VersionList.MAX_BYTES);
        assertEquals(Verdict.RESTORE, verdictOnLastChange());
    }

    @Test
    void aLargeValueKeepsOnlyItsMetadata() {
        apply(put("x".repeat(HistoryEntry.MAX_VALUE_BYTES + 1)), put(""));

        assertEquals(
                HistoryEntry.MAX_VALUE_BYTES + 1, history().entries().get(1).size());
        assertEquals(Verdict.TOO_LARGE, verdictOnLastChange());
        assertDeclined(new Action.Revert(2, 1));
    }

    @Test
    void anOldHistoryLeavesTheRowAndKeepsTheValue() {
        apply(put("1"), put("2"));
        KeyState before = row.state();
        now = before.dueAt();
        apply();

        assertEquals(StoredHistory.NONE, row.state().history());
        assertEquals(before.withoutRecentOperations(), row.state().withoutRecentOperations());
    }

    @Test
    void aRevertRestoresTypeAndExpiryAndCanBeUndone() {
        apply(new Action.Put(Bytes.utf8("1"), "a/b", 500));
        KeyState first = row.state();
        apply(new Action.Delete());
        assertEquals(Verdict.REVIVE, verdictOnLastChange());
        apply(new Action.Revert(2, 1));

        assertEquals(first.content(), row.state().content());
        assertEquals(first.expiresAt(), row.state().expiresAt());
        assertEquals(Verdict.DELETE, verdictOnLastChange());
        assertEquals(
                Verdict.UNCHANGED,
                KeyUndo.of(history(), Optional.of(first.writtenAt()), now)
                        .orElseThrow()
                        .verdict(now));
    }

    @Test
    void renewalsOfALockAddNoVersionsAndNoVersionShowsItsLease() {
        apply(new Action.Acquire(LEASE, "", 1, 1_000, 0), new Action.Renew(LEASE), new Action.Release(LEASE));

        assertEquals("EARLIER deleted, PUT =, DELETE deleted", describe());
        assertEquals(Verdict.LOCK, verdictOnLastChange());
    }

    @Test
    void fullDisksRefuseGrowthButNotAnErase() {
        apply(put("secret"), put("2"));
        disks = DiskLevel.FULL;
        assertEquals(OperationOutcome.Rejected.DISK_FULL, apply(put("3")).get(0));
        disks = DiskLevel.EXHAUSTED;
        apply(new Action.Erase());

        assertEquals("PUT =2", describe());
        assertFalse(Bytes.of(RowCodec.pack(row)).text().contains("secret"));
        assertDeclined(new Action.Revert(2, 1));
    }

    @Test
    void aDeleteOnExhaustedDisksKeepsNoValue() {
        apply(put("1"));
        disks = DiskLevel.EXHAUSTED;
        apply(new Action.Delete());

        assertEquals(Verdict.TRUNCATED, verdictOnLastChange());
    }

    @Test
    void anUndoToTheOldestVersionCanBeRepeated() {
        apply(put("1"));
        long good = now;
        apply(put("2"), put("3"), put("4"), put("5"), new Action.Revert(5, 1));

        assertEquals(
                Verdict.UNCHANGED,
                KeyUndo.of(history(), Optional.of(good), now).orElseThrow().verdict(now));
    }

    @Test
    void aWriteWithoutARuleDropsTheHistory() {
        apply(put("1"), put("2"));
        keeps = false;
        apply(put("3"));

        assertEquals(StoredHistory.NONE, row.state().history());
    }

    @Test
    void aLongerAgeDoesNotReachFurtherBackAtOnce() {
        HistoryRule longer = new HistoryRules(1, List.of(RULE))
                .with(Bytes.EMPTY, 4, 10 * AGE)
                .get(0);

        assertEquals(now - AGE, longer.earliest(now));
        assertEquals(now - AGE, longer.enforcedAt(now).earliest(now + AGE));
        assertEquals(now, HistoryRules.NONE.with(Bytes.EMPTY, 4, AGE).get(0).earliest(now));
    }

    @Test
    void aTouchThatShortensTheLifeOfAKeyCanBeUndone() {
        apply(put("1"));
        long good = now;
        apply(new Action.Touch(1));
        apply();

        assertEquals(Verdict.REVIVE, undoTo(good).verdict(now));
        assertEquals(
                List.of(2), Stream.of(0, 1, 2, 3).filter(history()::isTouch).toList());
        apply(new Action.Revert(3, 1));
        assertTrue(row.state().isPresent());
        assertEquals(KeyState.NEVER, row.state().expiresAt());
    }

    @Test
    void aSlowerClockKeepsTheOrderOfVersions() {
        apply(put("1"));
        long first = now;
        now -= 2_000;
        apply(put("2"));

        assertEquals(first, history().present().time());
    }

    @Test
    void aWrongTimeEndsWithTheCorrectionAndMakesAnUndoAcrossItUnclear() {
        apply(put("1"));
        long beforeJump = now;
        now += AGE / 2;
        apply(put("2"));
        now -= AGE / 2;
        assertTrue(undoTo(beforeJump).timeUnclear());
        apply(put("3"));
        long corrected = now;
        assertEquals(corrected, history().present().time());
        apply(put("4"));

        assertTrue(undoTo(beforeJump).timeUnclear());
        assertFalse(undoTo(corrected).timeUnclear());
        now += AGE / 2;
        assertTrue(undoTo(corrected).timeUnclear(), "the wrong time now looks like a right one");
    }

    @Test
    void aChangeWhileTheClocksWereBehindDoesNotPassForAnOldOne() {
        long before = now - 1;
        apply(put("1"));
        now -= AGE / 2;
        apply(put("2"));
        now += AGE / 2;

        assertTrue(undoTo(before).timeUnclear());
    }

    @Test
    void aChangeIsUnknownIfAWrongClockHasAgedItsVersions() {
        apply(put("1"));
        long good = now;
        now += AGE / 2;
        apply(put("2"));
        now += 10 * AGE;
        apply();
        now -= 10 * AGE;

        assertEquals(Verdict.TRUNCATED, undoTo(good).verdict(now));
    }

    @Test
    void onlyTheMediaTypeOfAHeldKeyMakesALock() {
        apply(put("1"), new Action.Put(Bytes.EMPTY, "text/plain;consul-session=x", Action.NO_TTL));

        assertEquals(Verdict.RESTORE, verdictOnLastChange());
    }

    @Test
    void aKeyThatWasHeldInBetweenIsALock() {
        apply(put("free"));
        long good = now;
        String held = "application/octet-stream;consul-flags=7;consul-session=" + LEASE + ";consul-lock=2";
        apply(new Action.Put(Bytes.EMPTY, held, Action.NO_TTL), put("free again"));

        assertEquals(Verdict.LOCK, undoTo(good).verdict(now));
        assertEquals(Optional.empty(), history().writeFor(new Action.Revert(3, 1), now));
    }

    @Test
    void anUndoOfLargeValuesCanBeRepeated() {
        apply(put("a".repeat(32_700)));
        long good = now;
        apply(put("b".repeat(32_700)), new Action.Revert(2, 1));

        assertEquals(Verdict.UNCHANGED, undoTo(good).verdict(now));
        apply(new Action.Revert(3, 2), new Action.Revert(4, 3));
        assertEquals(3, history().entries().size());
    }

    private KeyUndo undoTo(long time) {
        return KeyUndo.of(history(), Optional.of(time), now).orElseThrow();
    }

    private void assertDeclined(Action action) {
        assertEquals(
                WriteReply.Kind.PRECONDITION_FAILED,
                ((OperationOutcome.Done) apply(action).get(0)).reply().kind());
    }

    private List<OperationOutcome> apply(Action... actions) {
        WriteBatchApplier batch = new WriteBatchApplier(
                ConsensusSettings.DEFAULT,
                ++now,
                Ballot.of(1, 1, 1),
                row.stamp().step(),
                row.state(),
                0);
        batch.limitGrowth(disks, KeyQuota.NONE);
        if (keeps) {
            batch.keepHistory(RULE);
        }

        batch.expireIfDue();
        List<OperationOutcome> outcomes = Stream.of(actions)
                .map(action -> ConsensusFixtures.operation(
                        OperationId.of(now, 0, ++operations), "k", action, Precondition.NONE))
                .map(operation -> batch.apply(operation, false))
                .toList();
        row = RowCodec.unpack(RowCodec.pack(batch.toRow(answered -> true)));
        return outcomes;
    }

    private static Action put(String value) {
        return WriteBatchFixture.put(value);
    }

    private VersionList history() {
        return VersionList.of(row.state(), RULE, now);
    }

    private Verdict verdictOnLastChange() {
        return KeyUndo.of(history(), Optional.empty(), now).orElseThrow().verdict(now);
    }

    private String describe() {
        return history().entries().stream()
                .map(entry -> entry.kind() + " " + entry.state().content())
                .collect(Collectors.joining(", "));
    }
}
