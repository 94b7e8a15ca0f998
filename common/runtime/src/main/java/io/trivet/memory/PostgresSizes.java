package io.trivet.memory;

import java.util.Map;

/** Derives the settings of a PostgreSQL server from its memory, its disk and its worker's lanes. */
public final class PostgresSizes {
    /** A connection reads one page at a time, but a disk can read several. */
    public static final int READ_CONNECTIONS = 4;

    /** The others are for commits, lists and scans. */
    public static final int LANE_CONNECTIONS = READ_CONNECTIONS + 3;

    private static final int SPARE_CONNECTIONS = 10;

    /** After a crash, PostgreSQL replays up to this much. The sizing guide says how long that takes. */
    private static final long MAX_WAL_BYTES = 3L << 30;

    private static final long DEFAULT_WAL_BYTES = 1L << 30;
    private static final long MIN_WAL_BYTES = 48L << 20;

    private PostgresSizes() {}

    /** Checkpoints are rare, because PostgreSQL logs each page as a whole when it first changes after a checkpoint. */
    public static Map<String, String> settings(long memoryBytes, long diskBytes) {
        return Map.of(
                "shared_buffers",
                (memoryBytes >> 20) / 4 + "MB",
                "max_wal_size",
                maxWalSize(memoryBytes, diskBytes),
                "checkpoint_timeout",
                "15min");
    }

    /** Counts the lanes and the worker's lock twice, because old sessions may linger after a reconnect. */
    public static int neededConnections(int lanes) {
        return 2 * (LANE_CONNECTIONS * lanes + 1);
    }

    public static int maxConnections(int lanes) {
        return neededConnections(lanes) + SPARE_CONNECTIONS;
    }

    /** @param memoryBytes 0 if unknown */
    public static String maxWalSize(long memoryBytes, long diskBytes) {
        long forMemory = Math.clamp(2 * memoryBytes, DEFAULT_WAL_BYTES, MAX_WAL_BYTES);
        return (Math.clamp(diskBytes / 10, MIN_WAL_BYTES, forMemory) >> 20) + "MB";
    }
}
