package io.trivet.backup;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Counts what a restore does with the keys of a backup. This class is thread-safe. */
public final class RestoreCounts {
    private static final int NAMED_KEYS = 10;

    /** A dry run lists this many. */
    private static final int KEPT_NAMES = 10_000;

    /** The fate of one key. */
    public enum Fate {
        CREATED,
        OVERWRITTEN,
        /** The cluster already has the key as it is in the backup. */
        UNCHANGED,
        /** The key exists with another value and a higher version, and stays. */
        KEPT,
        /** The key stays too, but its version shows that it has lost writes of the backup, or was created again. */
        OUTDATED,
        /** The key exists with another value, which fails the restore. */
        CONFLICTING,
        /** The cluster does not accept the key, which fails the restore at its end. */
        REJECTED,
        /** The key should be overwritten, but is locked. This also fails the restore at its end. */
        HELD,
        EXPIRED,
        /** The key belongs to a lock, a semaphore or an election. */
        LOCKS,
        /** The key belongs to the console, or the user has excluded it. */
        SKIPPED
    }

    private final long[] counts = new long[Fate.values().length];
    private final Map<Fate, List<String>> named = new EnumMap<>(Fate.class);
    private String rejection = "";
    private long keysWithFurtherVersions;

    synchronized void add(Fate fate, String key) {
        if (++counts[fate.ordinal()] <= KEPT_NAMES) {
            named.computeIfAbsent(fate, first -> new ArrayList<>()).add(key);
        }
    }

    synchronized void noteRejection(String reason) {
        rejection = reason;
    }

    synchronized String lastRejection() {
        return rejection;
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

    public synchronized List<String> firstKeys(Fate fate) {
        return List.copyOf(named.getOrDefault(fate, List.of()));
    }

    /** Names the first keys with this fate, for a message. There must be one. */
    synchronized String someKeys(Fate fate) {
        List<String> first = named.get(fate).stream().limit(NAMED_KEYS).toList();
        return "'" + String.join("', '", first) + "'"
                + (of(fate) > NAMED_KEYS ? " and more, which --dry-run lists" : "");
    }
}
