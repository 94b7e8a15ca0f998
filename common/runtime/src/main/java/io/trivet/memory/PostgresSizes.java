package io.trivet.memory;

import java.util.Map;
import java.util.TreeMap;

/** Derives the settings of a PostgreSQL server from its memory and its disk. */
public final class PostgresSizes {
    /** After a crash, PostgreSQL replays up to this much. The sizing guide says how long that takes. */
    private static final long MAX_WAL_BYTES = 3L << 30;

    private static final long MIN_WAL_BYTES = 1L << 30;

    private PostgresSizes() {}

    /** Checkpoints are rare, because PostgreSQL logs each page as a whole when it first changes after a checkpoint. */
    public static Map<String, String> settings(long memoryBytes, long diskBytes) {
        long walBytes = Math.min(MAX_WAL_BYTES, Math.min(2 * memoryBytes, diskBytes / 10));
        return new TreeMap<>(Map.of(
                "shared_buffers", megabytes(memoryBytes / 4),
                "max_wal_size", megabytes(Math.max(MIN_WAL_BYTES, walBytes)),
                "checkpoint_timeout", "15min"));
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + "MB";
    }
}
