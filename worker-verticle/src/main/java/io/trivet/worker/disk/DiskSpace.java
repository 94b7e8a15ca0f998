package io.trivet.worker.disk;

import io.trivet.core.topology.DiskLevel;
import java.util.stream.Stream;

/**
 * One measurement of a worker's disk, in bytes. docs/internals/full-disks.md explains the numbers.
 *
 * @param reusable an estimate of the space inside the tables that deleted rows have left
 */
record DiskSpace(long free, long tables, long reusable, long wal, long maxWal) {
    private static final long MIN_RESERVE = 64L << 20;
    private static final long MAX_RESERVE = 2L << 30;
    private static final long WAL_BURST = 64L << 20;

    DiskLevel levelAfter(DiskLevel before) {
        return Stream.of(DiskLevel.EXHAUSTED, DiskLevel.FULL, DiskLevel.LOW)
                .filter(level -> bytesUntil(level) < (before.isAtLeast(level) ? reserve() / 16 : 0))
                .findFirst()
                .orElse(DiskLevel.OK);
    }

    /** The result is negative once the disk has passed the level. */
    long bytesUntil(DiskLevel level) {
        return switch (level) {
            case OK -> 0;
            case LOW -> room() + trustedReusable() - 2 * reserve();
            case FULL -> Math.min(room() + trustedReusable() - reserve(), room() - reserve() * 3 / 8);
            case EXHAUSTED -> room() - reserve() / 4;
        };
    }

    private long capacity() {
        return free + tables + wal;
    }

    private long reserve() {
        return Math.clamp(capacity() / 10, MIN_RESERVE, MAX_RESERVE);
    }

    private long room() {
        long largestWal = Math.min(maxWal * 3 / 2 + WAL_BURST, capacity() / 2);
        return free - Math.max(0, largestWal - wal);
    }

    /** Only the share counts, because the error of the estimate for a large table can exceed the reserve. */
    private long trustedReusable() {
        double share = (double) reusable / Math.max(1, tables);
        return Math.min(reusable, (long) (2 * reserve() * share));
    }
}
