package io.trivet.core.quota;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import java.util.function.LongBinaryOperator;

/**
 * @param bytes the size of the keys, their values and their histories, including {@code deletedBytes}
 * @param deletedKeys the tombstones that wait for their purge. They are not part of {@code keys}.
 * @param deletedBytes the size of their keys. A delete therefore frees the value, and never adds bytes for the key.
 */
public record QuotaUse(long keys, long bytes, long historyBytes, long deletedKeys, long deletedBytes) {
    public static final QuotaUse NONE = new QuotaUse(0, 0, 0, 0, 0);

    public static QuotaUse of(ListedKey item) {
        int history = item.historyBytes();
        int key = item.key().length();
        return item.metadata().isPresent()
                ? new QuotaUse(1, key + item.size() + history, history, 0, 0)
                : new QuotaUse(0, key + history, history, 1, key);
    }

    public static QuotaUse of(Bytes key, KeyState state) {
        return of(ListedKey.withHistory(key, state));
    }

    public QuotaUse plus(QuotaUse other) {
        return combine(other, Long::sum);
    }

    public QuotaUse minus(QuotaUse other) {
        return combine(other, Math::subtractExact);
    }

    public QuotaUse atLeastZero() {
        return combine(NONE, Math::max);
    }

    public QuotaUse atMost(QuotaUse other) {
        return combine(other, Math::min);
    }

    private QuotaUse combine(QuotaUse other, LongBinaryOperator operator) {
        return new QuotaUse(
                operator.applyAsLong(keys, other.keys),
                operator.applyAsLong(bytes, other.bytes),
                operator.applyAsLong(historyBytes, other.historyBytes),
                operator.applyAsLong(deletedKeys, other.deletedKeys),
                operator.applyAsLong(deletedBytes, other.deletedBytes));
    }
}
