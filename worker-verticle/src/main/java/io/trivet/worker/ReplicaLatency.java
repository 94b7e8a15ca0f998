package io.trivet.worker;

/**
 * Measures the recent response time of other replicas, as seen by one lane. If all responses are slow, the cluster is
 * overloaded rather than frozen. Replacing leaders or resending requests would then only add load.
 */
final class ReplicaLatency {
    private static final long WINDOW_MILLIS = 1_000;
    private static final int MEAN_MULTIPLIER = 5;

    private static final long MAX_EXPECTED_MILLIS = 2_000;

    /** A slower response comes from a replica that was frozen, and says nothing about load. */
    private static final long MAX_SAMPLE_MILLIS = 4_000;

    private Window current = new Window(Long.MIN_VALUE / 2);
    private Window previous = current;

    private static final class Window {
        private final long start;
        private long millis;
        private int responses;

        Window(long start) {
            this.start = start;
        }
    }

    void record(long sentAt, long now) {
        if (now - sentAt < MAX_SAMPLE_MILLIS) {
            advance(now);
            current.millis += now - sentAt;
            current.responses++;
        }
    }

    /** Returns the time within which a healthy replica responds at the current load, or 0 without recent samples. */
    long expectedMillis(long now) {
        advance(now);
        long mean = (current.millis + previous.millis) / Math.max(1, current.responses + previous.responses);
        return Math.min(MAX_EXPECTED_MILLIS, MEAN_MULTIPLIER * mean);
    }

    private void advance(long now) {
        if (now - current.start >= WINDOW_MILLIS) {
            previous = now - current.start < 2 * WINDOW_MILLIS ? current : new Window(now);
            current = new Window(now);
        }
    }
}
