package io.trivet.console;

import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** What one client has seen: the second that runs, and how long its latest operations took. */
final class ProbeStats {
    private static final int MAX_LATENCIES = 400;

    private final Deque<Long> latencies = new ArrayDeque<>();
    private int served;
    private int errors;
    private int staleReads;
    private String lastNode = "";
    private boolean everServed;

    /** Served within so many milliseconds, by this node in the end. */
    void recordSuccess(long millis, String node) {
        served++;
        lastNode = node;
        latencies.addLast(millis);
        if (latencies.size() > MAX_LATENCIES) {
            latencies.removeFirst();
        }
    }

    /** An answer that said that it could not be done, or that nobody knows. */
    void recordError() {
        errors++;
    }

    /** An answer that must not be: older than what was acknowledged. */
    void recordStaleRead() {
        staleReads++;
    }

    /**
     * The second that is over, as one letter. It counts from the one after its first success.
     *
     * @param whole whether this process ran all through it; if not, that nothing was served says nothing
     */
    char endSecond(boolean whole) {
        char cell =
                !everServed ? 'n' : staleReads > 0 ? 'w' : served == 0 ? (whole ? 'r' : 'n') : errors > 0 ? 'a' : 'g';
        everServed |= served > 0;
        served = 0;
        errors = 0;
        staleReads = 0;
        return cell;
    }

    JsonObject toJson() {
        long[] sorted = latencies.stream().mapToLong(Long::longValue).sorted().toArray();
        return new JsonObject()
                .put("p50", quantile(sorted, 50))
                .put("p99", quantile(sorted, 99))
                .put(
                        "worst",
                        sorted.length == 0 ? 0 : Arrays.stream(sorted).max().orElse(0))
                .put("door", lastNode);
    }

    private static long quantile(long[] sorted, int percent) {
        return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) * percent / 100];
    }
}
