package io.trivet.core.transaction;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.TransactionStep.WriteIntent;
import io.trivet.core.routing.RequestTimeline;
import java.util.List;
import java.util.Optional;

/**
 * A client's transaction, as submitted to a {@link TransactionDriver}. It names at least one key, and has at most one
 * write for each key. Conditions and gets see the state before the writes.
 *
 * @param maxReadBytes the limit for the values of all gets together
 * @param stored the limits for the present values of the keys that get intents
 * @param fingerprint a hash of the request, which distinguishes a retry from a different request with the same id
 * @param timeoutMillis how long the client waits
 * @param id the client's idempotency key. A transaction without writes ignores it.
 */
public record TransactionRequest(
        List<Condition> conditions,
        List<Item> operations,
        int maxReadBytes,
        StoredLimit stored,
        int fingerprint,
        long timeoutMillis,
        Optional<OperationId> id,
        RequestTimeline timeline,
        String user) {
    /**
     * An intent replicates its key's present value again, so large values make a transaction expensive. Beyond either
     * limit, it ends with {@link TransactionOutcome.TooLarge}.
     *
     * @param measuresTotal whether {@code totalBytes} applies. That takes a further round of reads.
     */
    public record StoredLimit(int bytesPerKey, long totalBytes, boolean measuresTotal) {
        public static final StoredLimit NONE = new StoredLimit(WriteIntent.ANY_SIZE, Long.MAX_VALUE, false);

        public StoredLimit forLargeValues() {
            return new StoredLimit(WriteIntent.ANY_SIZE, totalBytes, true);
        }
    }

    public TransactionRequest withLimits(int readBytes, StoredLimit storedBytes, long millis) {
        return new TransactionRequest(
                conditions, operations, readBytes, storedBytes, fingerprint, millis, id, timeline, user);
    }

    /** A get, put, delete or increment. */
    public record Item(Bytes key, Operation.Action action) {
        public boolean isRead() {
            return action instanceof Operation.Action.Get;
        }
    }

    public boolean isReadOnly() {
        return operations.stream().allMatch(Item::isRead);
    }

    /** Returns about how many operations the transaction causes at a time. */
    public int weight() {
        return Math.max(conditions.size(), operations.size());
    }

    /** Returns the size of all values that the transaction writes. */
    public int putBytes() {
        return operations.stream().mapToInt(item -> item.action.valueBytes()).sum();
    }
}
