package io.trivet.console;

import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Counts a probe client's results in the current second, and keeps its recent latencies. */
final class ProbeStats {
    private static final int MAX_LATENCIES = 400;

    private final Deque<Long> latencies = new ArrayDeque<>();
    private int served;
    private int errors;
    private int staleReads;
    private String lastNode = "";
    private boolean everServed;
    private long longestMillis;
    private int failed;
    private long pendingSince = Long.MAX_VALUE;

    /** A client has one request at a time. */
    void recordStart(long now) {
        pendingSince = now;
    }

    void recordSuccess(long millis, String node) {
        served++;
        longestMillis = Math.max(longestMillis, millis);
        pendingSince = Long.MAX_VALUE;
        lastNode = node;
        latencies.addLast(millis);
        if (latencies.size() > MAX_LATENCIES) {
            latencies.removeFirst();
        }
    }

    /** One node has answered with an error. Another node may still serve the request. */
    void recordError() {
        errors++;
    }

    /** No node has served the request. */
    void recordFailure() {
        errors++;
        failed++;
        pendingSince = Long.MAX_VALUE;
    }

    /** The results of the current second. Measuring starts in the second after the first success. */
    Optional<ClientWaits.Results> results() {
        return everServed
                ? Optional.of(new ClientWaits.Results(longestMillis, failed, pendingSince))
                : Optional.empty();
    }

    void recordStaleRead() {
        staleReads++;
    }

    /**
     * Resets the counters and returns the second's cell for the strip. The letters are g (green: served), a (amber:
     * served with errors), r (red: not served), w (wrong: stale read) and n (no data). Measuring starts in the second
     * after the first success.
     *
     * @param uninterrupted false if this controller stalled, in which case a second without a success proves nothing
     */
    char endSecond(boolean uninterrupted) {
        char cell = currentCell(uninterrupted);
        everServed |= served > 0;
        served = 0;
        errors = 0;
        staleReads = 0;
        longestMillis = 0;
        failed = 0;
        return cell;
    }

    private char currentCell(boolean uninterrupted) {
        if (!everServed) {
            return 'n';
        } else if (staleReads > 0) {
            return 'w';
        } else if (served == 0) {
            return uninterrupted ? 'r' : 'n';
        }
        return errors > 0 ? 'a' : 'g';
    }

    JsonObject toJson() {
        long[] sorted = latencies.stream().mapToLong(Long::longValue).sorted().toArray();
        return new JsonObject()
                .put("p50", quantile(sorted, 50))
                .put("p99", quantile(sorted, 99))
                .put("worst", quantile(sorted, 100))
                .put("node", lastNode);
    }

    private static long quantile(long[] sorted, int percent) {
        return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) * percent / 100];
    }
}
