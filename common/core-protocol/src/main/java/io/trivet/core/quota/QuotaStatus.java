package io.trivet.core.quota;

import io.trivet.core.topology.Quota;
import java.util.Optional;

/**
 * One node's view of a quota.
 *
 * @param addedWhileCounting present while this node lacks the count of some partition. The use may then be higher.
 */
public record QuotaStatus(Quota quota, QuotaUse use, Optional<QuotaUse> addedWhileCounting) {
    private static final int WARNING_PERCENT = 80;

    /** The quota may already be full, so writes may add only this much before it is counted. */
    private static final int UNCOUNTED_PERCENT = 10;

    /** A limit for the keys also limits the tombstones, but loosely, because a queue or a lock leaves many. */
    private static final int DELETED_KEYS_PER_KEY = 100;

    /** A tombstone takes about this much on a disk, however short its key is. */
    private static final int BYTES_PER_DELETED_KEY = 256;

    /** Even a small limit for the size leaves room for the tombstones of a slow queue. */
    private static final int MIN_DELETED_KEYS = 10_000;

    public boolean isCounted() {
        return addedWhileCounting.isEmpty();
    }

    /** Returns the use of the limit that is closest. */
    public long percent() {
        return Math.max(percentOfSpace(use), percentOfKeys(use));
    }

    private long percentOfSpace(QuotaUse part) {
        return Math.max(percentOf(part.bytes(), quota.maxBytes()), percentOfDeletedKeys(part));
    }

    private long percentOfDeletedKeys(QuotaUse part) {
        // The live keys raise the bound, so that a team can delete half of its tiny keys to make room.
        long bound = Math.max(MIN_DELETED_KEYS, quota.maxBytes() / BYTES_PER_DELETED_KEY) + use.keys();
        return Math.max(
                quota.maxBytes() == Quota.NO_LIMIT ? 0 : percentOf(part.deletedKeys(), bound),
                percentOf(part.deletedKeys(), quota.maxKeys()) / DELETED_KEYS_PER_KEY);
    }

    private long percentOfKeys(QuotaUse part) {
        return percentOf(part.keys(), quota.maxKeys());
    }

    private static long percentOf(long used, long limit) {
        return limit == Quota.NO_LIMIT ? 0 : 100 * used / limit;
    }

    public QuotaRule rule() {
        QuotaUse added = addedWhileCounting.orElse(QuotaUse.NONE);
        if (percentOfSpace(use) >= 100 || percentOfSpace(added) >= UNCOUNTED_PERCENT) {
            return QuotaRule.NO_GROWTH;
        }
        return isFull() || percentOfKeys(added) >= UNCOUNTED_PERCENT ? QuotaRule.NO_NEW_KEYS : QuotaRule.NONE;
    }

    public boolean isFull() {
        return percent() >= 100;
    }

    public boolean needsWarning() {
        return percent() >= WARNING_PERCENT;
    }

    /** Deletes do not help if the histories fill the quota, because a history keeps the deleted value. */
    public String advice() {
        boolean lacksSpace = percentOfSpace(use) >= percentOfKeys(use);
        if (lacksSpace && use.deletedBytes() > use.bytes() / 2 || percentOfDeletedKeys(use) == percent()) {
            return "Deleted keys take most of it. Wait until they are purged, which starts after PURGE_AFTER.";
        }
        return lacksSpace && use.historyBytes() > use.bytes() / 2
                ? "Histories take most of it. An operator of this prefix can erase them with 'trivet history erase"
                        + " --prefix'."
                : "Delete keys, or ask an operator to raise the limit with 'trivet quota set'.";
    }
}
