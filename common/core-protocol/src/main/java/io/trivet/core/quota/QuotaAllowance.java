package io.trivet.core.quota;

import io.trivet.core.data.Bytes;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.util.HashMap;
import java.util.Map;

/**
 * The room that one partition has beyond a full quota, so that the team can clean up. It is measured from its first
 * use and not from the limit, because a flood may have left the quota far above its limit.
 */
public final class QuotaAllowance {
    public static final int MAX_BYTES = 16 << 10;
    private static final int BYTES_PER_ROW = 1 << 10;

    private final LimitRegistry scope;
    private final Limit limit;

    /** The writes that are not chosen yet. Without them, all concurrent writes would find the allowance unused. */
    private final Map<Bytes, Long> granted = new HashMap<>();

    private QuotaUse grown = QuotaUse.NONE;

    public QuotaAllowance(LimitRegistry scope) {
        this.scope = scope;
        this.limit = scope.open(LimitName.QUOTA_ALLOWANCE, MAX_BYTES);
    }

    /** The last write may exceed the limit, so that a value of any size can be restored. */
    public boolean take(QuotaRule rule, Bytes key, QuotaUse growth) {
        limit.set(granted.values().stream().reduce(bytesOf(rule, grown), Long::sum));
        if (!limit.hasRoom(1)) {
            limit.overflow();
            return false;
        }
        granted.merge(key, key.length() + bytesOf(rule, growth), Long::sum);
        return true;
    }

    public void onChange(Bytes key, QuotaUse change) {
        // An intent changes nothing until its transaction commits.
        if (!change.equals(QuotaUse.NONE)) {
            granted.remove(key);
        }
        grown = grown.plus(change);
    }

    /** Forgets the granted writes that were not chosen. */
    public void refresh(QuotaRule rule) {
        granted.clear();
        limit.set(bytesOf(rule, grown));
    }

    public void close() {
        scope.close();
    }

    private static long bytesOf(QuotaRule rule, QuotaUse use) {
        long rows = use.keys() + Math.max(0, use.deletedKeys());
        return Math.max(0, BYTES_PER_ROW * rows + (rule == QuotaRule.NO_GROWTH ? use.bytes() : 0));
    }
}
