package io.trivet.worker.store;

/**
 * The limits and timeouts of a store. Only {@code allowDataLoss} affects safety.
 *
 * @param maxInFlight the number of write statements that may await a response
 * @param maxBatchDelayMillis the longest time that a busy lane delays a statement to grow its batch
 * @param batchRows the row limit of a statement, which a single write may exceed
 * @param batchBytes a statement accepts no more writes once it has this size
 * @param cleanupRows the number of rows that {@link DroppedRowCleanup} deletes at a time
 * @param responseTimeoutSeconds a connection that does not respond for this long counts as lost
 * @param allowDataLoss whether to accept a server that can lose commits
 */
public record StoreSettings(
        int maxInFlight,
        int maxBatchDelayMillis,
        int batchRows,
        int batchBytes,
        int cleanupRows,
        int responseTimeoutSeconds,
        long connectTimeoutMillis,
        boolean allowDataLoss) {
    public static final StoreSettings DEFAULT = new StoreSettings(2, 6, 256, 1 << 20, 500, 10, 15_000, false);

    public StoreSettings {
        if (maxInFlight < 1
                || maxBatchDelayMillis < 0
                || batchRows < 1
                || batchBytes < 1
                || cleanupRows < 1
                || responseTimeoutSeconds < 1
                || connectTimeoutMillis < 1) {
            throw new IllegalArgumentException("store limits must be positive, and the batch delay not negative");
        }
    }

    public StoreSettings allowingDataLoss() {
        return new StoreSettings(
                maxInFlight,
                maxBatchDelayMillis,
                batchRows,
                batchBytes,
                cleanupRows,
                responseTimeoutSeconds,
                connectTimeoutMillis,
                true);
    }
}
