package io.trivet.worker;

/**
 * Measures how long other replicas have lately taken to answer one lane. If all answers are slow, the cluster is
 * overloaded and nobody is frozen. Replacing leaders or repeating requests would then only add to the load.
 */
final class ReplicaLatency {
    private static final long WINDOW = 1_000;
    private static final int TIMES_THE_MEAN = 5;

    private static final long MAX_PATIENCE = 2_000;

    /** A later answer comes from a replica that was frozen, and says nothing about load. */
    private static final long MAX_LATENCY = 4_000;

    private Window current = new Window(Long.MIN_VALUE / 2);
    private Window previous = current;

    private static final class Window {
        private final long start;
        private long millis;
        private int answers;

        Window(long start) {
            this.start = start;
        }
    }

    void answered(long askedAt, long now) {
        if (now - askedAt < MAX_LATENCY) {
            moveTo(now);
            current.millis += now - askedAt;
            current.answers++;
        }
    }

    /** Milliseconds within which a healthy replica answers at the present load; 0 without recent answers. */
    long patience(long now) {
        moveTo(now);
        long mean = (current.millis + previous.millis) / Math.max(1, current.answers + previous.answers);
        return Math.min(MAX_PATIENCE, TIMES_THE_MEAN * mean);
    }

    private void moveTo(long now) {
        if (now - current.start >= WINDOW) {
            previous = now - current.start < 2 * WINDOW ? current : new Window(now);
            current = new Window(now);
        }
    }
}
