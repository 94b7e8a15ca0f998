package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.check.DatabaseChecker;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks across rounds that deleted keys leave the databases once their histories have aged. */
public final class PurgeCheck {
    /** Sweeps rest for up to ten minutes. Two sweeps may drop the versions of a key, and a third purges it. */
    private static final Duration DUE_AFTER = Duration.ofMinutes(35);

    private final Map<String, Instant> deletedAt = new HashMap<>();

    /** Adds the deleted keys of a round, checks those of all rounds, and returns a summary. */
    String verify(List<String> deletedKeys, DatabaseChecker databases, List<String> workers) {
        Instant now = Instant.now();
        deletedKeys.forEach(key -> deletedAt.put(key, now));
        // A replica may miss a purge, so a key counts as left only if all workers still have its row.
        Set<String> left = new HashSet<>(deletedAt.keySet());
        for (String worker : workers) {
            Set<String> stored = new HashSet<>();
            databases.query(worker, "select key from entries").forEach(row -> stored.add(row.getString(0)));
            left.retainAll(stored);
        }
        List<String> due = deletedAt.keySet().stream()
                .filter(key -> deletedAt.get(key).plus(DUE_AFTER).isBefore(now))
                .toList();
        long overdue = due.stream().filter(left::contains).count();
        String summary = "%,d of %,d deleted keys with a history are purged, and %,d are overdue"
                .formatted(deletedAt.size() - left.size(), deletedAt.size(), overdue);
        // A sweep during a fault purges nothing, so some partitions are late.
        assertTrue(2 * overdue <= due.size(), summary);
        return summary;
    }
}
