package io.trivet.core.quota;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.history.HistoryEntry;
import java.util.function.Predicate;

/**
 * Decides which writes of one key the quotas refuse.
 *
 * @param allowance takes a growth from the {@link QuotaAllowance} of each full quota, unless one is used up
 */
public record KeyQuota(QuotaRule rule, Predicate<QuotaUse> allowance) {
    public static final KeyQuota NONE = new KeyQuota(QuotaRule.NONE, growth -> true);

    private static final int SMALL_VALUE_BYTES = 4 << 10;

    /** Deletes, renewals and releases of stored keys always run, even if they add a version to a history. */
    public boolean appliesTo(Action write, KeyState state) {
        boolean keepsOrEndsLock = write instanceof Action.OnLock && !(write instanceof Action.Acquire);
        return rule != QuotaRule.NONE && !(write instanceof Action.Delete) && !keepsOrEndsLock
                || refusesTombstone(state);
    }

    /** A key without a row needs a new tombstone to store a declined operation or an intent. */
    public boolean refusesTombstone(KeyState state) {
        return rule == QuotaRule.NO_GROWTH && state.writtenAt() == 0;
    }

    public boolean refuses(Action action, Precondition condition, KeyState before, KeyState after) {
        QuotaUse added = QuotaUse.of(Bytes.EMPTY, after).minus(QuotaUse.of(Bytes.EMPTY, before));
        // Consul's clients release a lock with a put, which may add a version to the history.
        boolean releases = HistoryEntry.isLock(before) && !HistoryEntry.isLock(after);
        long addedBytes = added.bytes() - (releases ? added.historyBytes() : 0);
        boolean addsRow = refusesTombstone(before) && !refusesTombstone(after);
        boolean grows = addsRow || added.keys() > 0 || rule == QuotaRule.NO_GROWTH && addedBytes > 0;
        return grows && !(mayUseAllowance(action, condition, before, after) && allowance.test(added));
    }

    /** A service registers with a TTL and a condition. A cache has no condition, and would use up the allowance. */
    private static boolean mayUseAllowance(Action action, Precondition condition, KeyState before, KeyState after) {
        boolean registers = after.expiresAt() != KeyState.NEVER && !condition.equals(Precondition.NONE);
        int size = after.content().length();
        return (registers || HistoryEntry.isLock(after)) && size <= SMALL_VALUE_BYTES
                || size < before.content().length()
                || action instanceof Action.Revert;
    }
}
