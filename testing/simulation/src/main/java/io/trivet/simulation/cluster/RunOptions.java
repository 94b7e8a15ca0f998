package io.trivet.simulation.cluster;

/**
 * Selects the workload of a run and the details that it records.
 *
 * @param operations the number of client operations; the same seed gives a different history for each number
 * @param watched whether to add watch clients, which also changes the history
 */
public record RunOptions(int operations, boolean watched, boolean traced, boolean digested) {
    public static final RunOptions DEFAULT = new RunOptions(200, false, false, false);

    public RunOptions withWatchers() {
        return new RunOptions(operations, true, traced, digested);
    }

    public RunOptions withTrace() {
        return new RunOptions(operations, watched, true, digested);
    }

    public RunOptions withDigest() {
        return new RunOptions(operations, watched, traced, true);
    }
}
