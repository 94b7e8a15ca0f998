package io.trivet.core.transaction;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import java.util.List;
import java.util.Optional;

/**
 * A client's transaction, as submitted to a {@link TransactionDriver}. It names at least one key, and has at most one
 * write for each key. Conditions and gets see the state before the writes.
 *
 * @param maxReadBytes the limit for the values of all gets together
 * @param fingerprint a hash of the request, which distinguishes a retry from a different request with the same id
 * @param timeoutMillis how long the client waits
 * @param id the client's idempotency key. A transaction without writes ignores it.
 */
public record TransactionRequest(
        List<Condition> conditions,
        List<Item> operations,
        int maxReadBytes,
        int fingerprint,
        long timeoutMillis,
        Optional<OperationId> id) {
    /** The limit for the conditions, and for the different keys of conditions and operations together. */
    public static final int MAX_KEYS = 128;

    /** A get, put, delete or increment. */
    public record Item(Bytes key, Operation.Action action) {
        public boolean isRead() {
            return action instanceof Operation.Action.Get;
        }
    }

    public boolean isReadOnly() {
        return operations.stream().allMatch(Item::isRead);
    }

    /** Returns the size of all values that the transaction writes. */
    public int putBytes() {
        return operations.stream().mapToInt(item -> item.action.valueBytes()).sum();
    }
}
