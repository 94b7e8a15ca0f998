package io.trivet.memory;

import java.util.Map;

/** Derives the settings of a PostgreSQL server from its memory and its disk. */
public final class PostgresSizes {
    /** After a crash, PostgreSQL replays up to this much. The sizing guide says how long that takes. */
    private static final long MAX_WAL_BYTES = 3L << 30;

    private static final long MIN_WAL_BYTES = 1L << 30;

    private PostgresSizes() {}

    /** Checkpoints are rare, because PostgreSQL logs each page as a whole when it first changes after a checkpoint. */
    public static Map<String, String> settings(long memoryBytes, long diskBytes) {
        long walBytes = Math.min(MAX_WAL_BYTES, Math.min(2 * memoryBytes, diskBytes / 10));
        return Map.of(
                "shared_buffers", (memoryBytes >> 20) / 4 + "MB",
                "max_wal_size", (Math.max(MIN_WAL_BYTES, walBytes) >> 20) + "MB",
                "checkpoint_timeout", "15min");
    }
}
