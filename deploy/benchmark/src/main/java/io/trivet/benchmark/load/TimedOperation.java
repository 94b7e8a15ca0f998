package io.trivet.benchmark.load;

/**
 * What a client has got. All times are those of {@link System#nanoTime}.
 *
 * @param dueNanos when it was to be sent
 * @param succeeded whether it was answered with success
 */
public record TimedOperation(int client, long dueNanos, long endNanos, boolean succeeded) {
    /** In microseconds, with what it was sent too late, since whoever had wanted it would have waited for that too. */
    public long latencyMicros() {
        return (endNanos - dueNanos) / 1_000;
    }
}
