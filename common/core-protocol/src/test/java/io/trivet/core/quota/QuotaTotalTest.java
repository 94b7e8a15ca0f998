package io.trivet.core.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import io.trivet.core.topology.Quota;
import org.junit.jupiter.api.Test;

class QuotaTotalTest {
    private final QuotaTotal total = new QuotaTotal();

    /** Returns the rule for a quota of 1,000 bytes in two partitions. */
    private QuotaRule report(int partition, long bytes, boolean counted) {
        total.set(partition, new PartitionUse(new QuotaUse(0, bytes, 0, 0, 0), counted));
        return total.status(new Quota(Bytes.utf8("q/"), 1_000, Quota.NO_LIMIT), 2)
                .rule();
    }

    @Test
    void theWritesOfANewLeaderCountBeforeItHasCounted() {
        report(0, 400, true);
        assertEquals(QuotaRule.NONE, report(1, 400, true));
        assertEquals(QuotaRule.NO_GROWTH, report(1, 200, false));
        assertEquals(QuotaRule.NONE, report(1, -50, false));
        assertEquals(QuotaRule.NO_GROWTH, report(1, 600, true));
    }

    @Test
    void afterARestartWritesAddOnlyATenthUntilAllPartitionsAreCounted() {
        report(1, 40, false);
        assertEquals(QuotaRule.NONE, report(0, 300, true));
        assertEquals(QuotaRule.NO_GROWTH, report(0, 360, true));
        assertEquals(QuotaRule.NONE, report(1, 340, true));
    }
}
