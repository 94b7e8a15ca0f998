package io.trivet.core.planning;

/**
 * Counts the partitions that are not yet in their target state.
 *
 * @param moving partitions with a replica change in progress
 * @param waiting partitions that must move, and wait for their turn or for a worker to move to
 * @param underReplicated partitions with fewer working replicas than configured
 * @param unavailable partitions without a quorum, which serve no requests
 */
public record RebalanceProgress(int moving, int waiting, int underReplicated, int unavailable) {
    public static final RebalanceProgress DONE = new RebalanceProgress(0, 0, 0, 0);

    public int remaining() {
        return moving + waiting;
    }
}
