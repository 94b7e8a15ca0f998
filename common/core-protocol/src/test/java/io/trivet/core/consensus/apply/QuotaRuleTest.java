package io.trivet.core.consensus.apply;

import static io.trivet.core.consensus.apply.WriteBatchFixture.DELETE;
import static io.trivet.core.consensus.apply.WriteBatchFixture.operation;
import static io.trivet.core.consensus.apply.WriteBatchFixture.put;
import static io.trivet.core.consensus.apply.WriteBatchFixture.reply;
import static io.trivet.core.consensus.protocol.OperationOutcome.Rejected.DISK_FULL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply.Kind;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.quota.QuotaRule;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.quota.QuotaUse;
import io.trivet.core.topology.Quota;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class QuotaRuleTest {
    private static final UUID LEASE = new UUID(1, 1);

    private final WriteBatchFixture key = new WriteBatchFixture();
    private long ids = 100;

    private boolean isRefused(Action action) {
        return key.send(operation(++ids, action, Precondition.NONE), false).equals(DISK_FULL);
    }

    private static Action acquire(UUID lease) {
        return new Action.Acquire(lease, "me", 1, 10_000, 1_000);
    }

    @Test
    void theKeyLimitRefusesOnlyNewKeys() {
        key.apply(put("a"));
        key.fillQuota(QuotaRule.NO_NEW_KEYS);
        assertFalse(isRefused(put("longer")));
        assertFalse(isRefused(DELETE));
        List.of(put(""), new Action.Increment(1), acquire(LEASE)).forEach(write -> assertTrue(isRefused(write)));
    }

    @Test
    void theSizeLimitRefusesWhatGrowsAndChangesNothing() {
        key.apply(put("x".repeat(100_000)));
        key.fillQuota(QuotaRule.NO_GROWTH);
        Row before = key.row();
        assertTrue(isRefused(put("x".repeat(100_001))));
        assertEquals(before, key.row());
        assertFalse(isRefused(put("y".repeat(100_000))));
        assertFalse(isRefused(new Action.Touch(1_000)));
    }

    @Test
    void aHistoryMakesEveryNewVersionGrowExceptADelete() {
        key.keepHistory(HistoryRule.DEFAULT);
        key.apply(put("a"));
        key.fillQuota(QuotaRule.NO_GROWTH);
        assertTrue(isRefused(put("b")));
        assertTrue(isRefused(new Action.Touch(1_000)), "A touch that brings the expiry forward adds a version");
        assertFalse(isRefused(DELETE));
    }

    @Test
    void aHolderKeepsAndReleasesItsLockButNobodyJoinsTheQueue() {
        key.apply(acquire(LEASE));
        key.fillQuota(QuotaRule.NO_GROWTH);
        assertTrue(isRefused(acquire(new UUID(2, 2))));
        List.of(acquire(LEASE), new Action.Renew(LEASE), new Action.Release(LEASE))
                .forEach(write -> assertFalse(isRefused(write), write::toString));
    }

    @Test
    void aKeyWithoutARowGetsNoTombstoneEvenFromTheAllowance() {
        key.fillQuota(QuotaRule.NO_GROWTH, true);
        List<Action> writes = List.of(DELETE, new Action.Touch(1), new Action.Erase(), new Action.Release(LEASE));
        for (Action write : writes) {
            assertEquals(DISK_FULL, key.send(operation(++ids, write, Precondition.NONE), true), write::toString);
            assertFalse(isRefused(write), "A first attempt needs no record.");
        }
        assertEquals(DISK_FULL, key.send(operation(++ids, put("a"), Precondition.ifPresent()), true));
        assertTrue(isRefused(new Action.Abandon(LEASE, 0)));
        assertEquals(DISK_FULL, key.claim(Optional.empty()));
        assertEquals(DISK_FULL, key.claim(Optional.of(DELETE)));
        assertFalse(key.changed());
    }

    @Test
    void aStoredKeyCanBeDeletedAgainAndAgain() {
        key.apply(put("a"));
        key.fillQuota(QuotaRule.NO_GROWTH);
        for (Kind expected : List.of(Kind.DELETED, Kind.ABSENT)) {
            assertEquals(
                    expected,
                    reply(key.send(operation(++ids, DELETE, Precondition.NONE), true))
                            .kind());
        }
        assertInstanceOf(StepReply.Observed.class, key.claim(Optional.of(DELETE)));
    }

    @Test
    void theAllowanceAdmitsLocksAndRegistrationsButNoOtherNewKeys() {
        key.fillQuota(QuotaRule.NO_GROWTH, true);
        Action registration = new Action.Put(Bytes.utf8("10.0.0.7"), "", 15_000);
        Action large = new Action.Put(Bytes.of(new byte[5_000]), "", 15_000);
        assertTrue(isRefused(registration));
        assertEquals(DISK_FULL, key.send(operation(++ids, large, Precondition.ifAbsent()), false));
        assertEquals(DISK_FULL, key.send(operation(++ids, put("a"), Precondition.ifAbsent()), false));
        assertEquals(
                Kind.CREATED, key.apply(registration, Precondition.ifAbsent()).kind());
        List.of(DELETE, acquire(LEASE), acquire(new UUID(2, 2))).forEach(write -> assertFalse(isRefused(write)));
    }

    @Test
    void theAllowanceAdmitsAShorterAndAnEarlierValueWithAHistory() {
        key.keepHistory(HistoryRule.DEFAULT);
        key.apply(put("earlier"));
        key.fillQuota(QuotaRule.NO_GROWTH, true);
        assertTrue(isRefused(put("as long")));
        assertFalse(isRefused(put("short")));
        key.fillQuota(QuotaRule.NO_GROWTH, false);
        assertTrue(isRefused(new Action.Revert(2, 1)));
        key.fillQuota(QuotaRule.NO_GROWTH, true);
        assertEquals(Kind.REPLACED, key.apply(new Action.Revert(2, 1)).kind());
    }

    @Test
    void aLimitForTheKeysAlsoLimitsTheTombstones() {
        Quota quota = new Quota(Bytes.utf8("a/"), 0, 10);
        QuotaStatus below = new QuotaStatus(quota, new QuotaUse(9, 9_000, 0, 999, 3_000), Optional.empty());
        QuotaStatus full = new QuotaStatus(quota, new QuotaUse(0, 3_000, 0, 1_000, 3_000), Optional.empty());
        assertEquals(List.of(QuotaRule.NONE, QuotaRule.NO_GROWTH), List.of(below.rule(), full.rule()));
        assertTrue(full.advice().contains("PURGE_AFTER"));
    }

    @Test
    void aLimitForTheSizeAlsoLimitsTheTombstonesOfShortKeys() {
        assertEquals(QuotaRule.NONE, ruleForTinyKeys(4 << 20, 0, 16_383));
        assertEquals(QuotaRule.NO_GROWTH, ruleForTinyKeys(4 << 20, 0, 16_384));
        assertEquals(QuotaRule.NONE, ruleForTinyKeys(100 << 10, 0, 9_999), "A small quota can hold a queue.");
        assertEquals(QuotaRule.NONE, ruleForTinyKeys(Quota.NO_LIMIT, 0, 1_000_000));
    }

    @Test
    void deletingHalfOfManyTinyKeysMakesRoom() {
        assertEquals(QuotaRule.NO_GROWTH, ruleForTinyKeys(4_000_000, 200_000, 0));
        assertEquals(QuotaRule.NONE, ruleForTinyKeys(4_000_000, 100_000, 100_000));
    }

    /** Each key has 8 bytes, and each value has 12. */
    private static QuotaRule ruleForTinyKeys(long maxBytes, long live, long deleted) {
        QuotaUse use = new QuotaUse(live, 20 * live + 8 * deleted, 0, deleted, 8 * deleted);
        return new QuotaStatus(new Quota(Bytes.utf8("a/"), maxBytes, 1_000_000), use, Optional.empty()).rule();
    }

    @Test
    void theRetryOfAnAppliedWriteGetsItsReply() {
        Operation first = operation(1, put("a"), Precondition.NONE);
        OperationOutcome applied = key.send(first, true);
        assertFalse(isRefused(DELETE));
        key.chosen(1);
        key.fillQuota(QuotaRule.NO_GROWTH);
        assertEquals(applied, key.send(first, true));
    }

    @Test
    void allNestedQuotasApply() {
        QuotaUse use = new QuotaUse(10, 100, 0, 0, 0);
        List<QuotaStatus> quotas = List.of(
                new QuotaStatus(new Quota(Bytes.utf8("a/"), 101, 10), use, Optional.empty()),
                new QuotaStatus(new Quota(Bytes.utf8("a/b/"), 100, 0), use, Optional.empty()),
                new QuotaStatus(new Quota(Bytes.utf8("a/b/c/"), 0, 10), use, Optional.empty()),
                new QuotaStatus(new Quota(Bytes.utf8("a/d/"), 0, 11), use, Optional.empty()));
        assertEquals(QuotaRule.NONE, QuotaRule.of(Bytes.utf8("b"), quotas));
        assertEquals(QuotaRule.NO_NEW_KEYS, QuotaRule.of(Bytes.utf8("a/d/1"), quotas));
        assertEquals(QuotaRule.NO_GROWTH, QuotaRule.of(Bytes.utf8("a/b/c/1"), quotas));
    }
}
