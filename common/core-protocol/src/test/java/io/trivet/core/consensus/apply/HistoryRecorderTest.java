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
import io.trivet.core.data.Precondition;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.StoredHistory;
import io.trivet.core.data.WriteReply;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.history.VersionList;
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

    private Row row = new Row(RowStamp.NONE, PurgeWatermark.NONE.absentKeyState());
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
        apply(new Action.Increment(1), new Action.Delete(), new Action.Delete(), put("x"), new Action.Touch(5));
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
                KeyUndo.of(history(), Optional.of(start)).orElseThrow().verdict(now));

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
                KeyUndo.of(history(), Optional.of(first.writtenAt()))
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
                KeyUndo.of(history(), Optional.of(good)).orElseThrow().verdict(now));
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
        batch.limitGrowth(disks);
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
        return KeyUndo.of(history(), Optional.empty()).orElseThrow().verdict(now);
    }

    private String describe() {
        return history().entries().stream()
                .map(entry -> entry.kind() + " " + entry.state().content())
                .collect(Collectors.joining(", "));
    }
}
