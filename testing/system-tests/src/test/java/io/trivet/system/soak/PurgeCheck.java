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

    /** Adds the deleted keys of a round, checks those that have become due, and returns a summary. */
    String verify(List<String> deletedKeys, DatabaseChecker databases, List<String> workers) {
        Instant now = Instant.now();
        deletedKeys.forEach(key -> deletedAt.put(key, now));
        // A row on any worker counts. Otherwise one new database could hide that the others never purge.
        Set<String> left = new HashSet<>();
        for (String worker : workers) {
            databases.query(worker, "select key from entries").forEach(row -> left.add(row.getString(0)));
        }
        left.retainAll(deletedAt.keySet());
        List<String> due = deletedAt.keySet().stream()
                .filter(key -> deletedAt.get(key).plus(DUE_AFTER).isBefore(now))
                .toList();
        long overdue = due.stream().filter(left::contains).count();
        String summary = "%,d of %,d deleted keys with a history are purged, and %,d of %,d due keys are left"
                .formatted(deletedAt.size() - left.size(), deletedAt.size(), overdue, due.size());
        // Each key is judged once. Otherwise the early purges could hide that purging has stopped.
        due.forEach(deletedAt::remove);
        // A sweep during a fault purges nothing, so some partitions are late. A replica may also miss a purge.
        assertTrue(2 * overdue <= due.size(), summary);
        return summary;
    }
}
