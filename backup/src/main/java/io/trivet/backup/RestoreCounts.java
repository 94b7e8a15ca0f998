package io.trivet.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Counts what a restore does with the keys of a backup. This class is thread-safe. */
public final class RestoreCounts {
    private static final int NAMED_CONFLICTS = 5;

    /** The fate of one key. */
    public enum Fate {
        CREATED,
        OVERWRITTEN,
        /** The cluster already has the key as it is in the backup. */
        UNCHANGED,
        /** The key exists with another value, and stays. */
        KEPT,
        /** The key exists with another value, which fails the restore. */
        CONFLICTING,
        EXPIRED,
        /** The key belongs to a lock, a semaphore or an election. */
        LOCKS,
        /** The key belongs to the console, or the user has excluded it. */
        SKIPPED
    }

    private final long[] counts = new long[Fate.values().length];
    private final List<String> conflicts = new ArrayList<>();
    private long keysWithFurtherVersions;

    synchronized void add(Fate fate, String key) {
        counts[fate.ordinal()]++;
        if (fate == Fate.CONFLICTING && conflicts.size() < NAMED_CONFLICTS) {
            conflicts.add(key);
        }
    }

    public synchronized long of(Fate fate) {
        return counts[fate.ordinal()];
    }

    synchronized void addKeyWithFurtherVersions() {
        keysWithFurtherVersions++;
    }

    /** A restore writes only the shown version of these keys. Each also has a fate. */
    public synchronized long keysWithFurtherVersions() {
        return keysWithFurtherVersions;
    }

    synchronized long total() {
        return LongStream.of(counts).sum();
    }

    synchronized List<String> someConflicts() {
        return List.copyOf(conflicts);
    }
}
