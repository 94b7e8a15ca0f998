package io.trivet.worker.store.connection;

/**
 * The limits and timeouts of a store. Only {@code database} affects safety.
 *
 * @param maxBatchDelayMillis the longest time that a busy lane delays a statement to grow its batch
 * @param batchRows the row limit of a statement, which a single write may exceed
 * @param batchBytes a statement accepts no more writes once it has this size
 * @param cleanupRows the number of rows that {@code DroppedRowCleanup} deletes at a time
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
    private static final int MAX_BATCH_DELAY_MILLIS = 6;
    private static final int BATCH_ROWS = 512;
    private static final int BATCH_BYTES = 1 << 20;
    private static final int CLEANUP_ROWS = 500;
    private static final int RESPONSE_TIMEOUT_SECONDS = 10;
    private static final long CONNECT_TIMEOUT_MILLIS = 15_000;

    public static final StoreSettings DEFAULT = new StoreSettings(
            MAX_BATCH_DELAY_MILLIS,
            BATCH_ROWS,
            BATCH_BYTES,
            CLEANUP_ROWS,
            RESPONSE_TIMEOUT_SECONDS,
            CONNECT_TIMEOUT_MILLIS,
            Database.DEFAULT,
            Log.within(Log.MAX_HEAP_BYTES));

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
     * The limits of a lane's {@code RowLog}.
     *
     * @param minRowsPerSecond a lane with fewer writes does not use the log
     */
    public record Log(long heapBytes, long checkpointMillis, int minRowsPerSecond) {

        /** A larger log would take too long to recover. */
        private static final long MAX_HEAP_BYTES = 32 << 20;

        private static final long CHECKPOINT_MILLIS = 10_000;
        private static final int MIN_ROWS_PER_SECOND = 100;

        public static Log within(long heapBytes) {
            return new Log(Math.min(heapBytes, MAX_HEAP_BYTES), CHECKPOINT_MILLIS, MIN_ROWS_PER_SECOND);
        }

        public long maxLoggedBytes() {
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
