package io.trivet.worker.store;

/**
 * The limits and timeouts of a store. Only {@code database} affects safety.
 *
 * @param maxBatchDelayMillis the longest time that a busy lane delays a statement to grow its batch
 * @param batchRows the row limit of a statement, which a single write may exceed
 * @param batchBytes a statement accepts no more writes once it has this size
 * @param cleanupRows the number of rows that {@link DroppedRowCleanup} deletes at a time
 * @param responseTimeoutSeconds a connection that does not respond for this long counts as lost
 */
public record StoreSettings(
        int maxBatchDelayMillis,
        int batchRows,
        int batchBytes,
        int cleanupRows,
        int responseTimeoutSeconds,
        long connectTimeoutMillis,
        Database database,
        Log log) {
    public static final StoreSettings DEFAULT =
            new StoreSettings(6, 256, 1 << 20, 500, 10, 15_000, Database.DEFAULT, Log.within(Log.MAX_HEAP_BYTES));

    /**
     * Where the tables are, and how far the worker trusts their server.
     *
     * @param losslessFailover whether to accept a promoted standby
     * @param allowDataLoss whether to accept a server that can lose commits
     */
    public record Database(String schema, boolean losslessFailover, boolean allowDataLoss) {
        public static final Database DEFAULT = new Database("public", false, false);
    }

    /**
     * The limits of a lane's {@link RowLog}.
     *
     * @param minRowsPerSecond a lane with fewer writes does not use the log
     */
    public record Log(long heapBytes, long checkpointMillis, int minRowsPerSecond) {

        /** A larger log would take too long to recover. */
        private static final long MAX_HEAP_BYTES = 32 << 20;

        public static Log within(long heapBytes) {
            return new Log(Math.min(heapBytes, MAX_HEAP_BYTES), 10_000, 100);
        }

        long maxLoggedBytes() {
            return 4 * heapBytes;
        }
    }

    public StoreSettings {
        if (maxBatchDelayMillis < 0
                || batchRows < 1
                || batchBytes < 1
                || cleanupRows < 1
                || responseTimeoutSeconds < 1
                || connectTimeoutMillis < 1) {
            throw new IllegalArgumentException("store limits must be positive, and the batch delay not negative");
        }
    }

    public StoreSettings withDatabase(Database other) {
        return with(other, log);
    }

    public StoreSettings withLog(Log other) {
        return with(database, other);
    }

    private StoreSettings with(Database ownDatabase, Log logLimits) {
        return new StoreSettings(
                maxBatchDelayMillis,
                batchRows,
                batchBytes,
                cleanupRows,
                responseTimeoutSeconds,
                connectTimeoutMillis,
                ownDatabase,
                logLimits);
    }
}
