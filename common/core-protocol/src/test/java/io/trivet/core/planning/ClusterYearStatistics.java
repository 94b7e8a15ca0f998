package io.trivet.core.planning;

import java.util.TreeMap;

/** Counts the events of a {@link ClusterYear}. */
final class ClusterYearStatistics {

    int transientFailures;
    int permanentFailures;
    int zoneFailures;
    int drains;
    int additions;
    int pauses;
    int plans;
    int begun;
    int completed;
    int aborted;
    int redirected;
    int unnoticed;
    int lowest = Integer.MAX_VALUE;

    /** A histogram of the complete replicas that a partition had left after each failure. */
    final TreeMap<Integer, Integer> left = new TreeMap<>();

    void left(int replicas) {
        left.merge(replicas, 1, Integer::sum);
        lowest = Math.min(lowest, replicas);
    }

    @Override
    public String toString() {
        return "failures: " + transientFailures + " transient, " + permanentFailures + " permanent, " + zoneFailures
                + " of several workers of a zone; drains: " + drains + ", additions: " + additions
                + ", controller pauses: " + pauses + "\nplans: " + plans + "; changes begun: " + begun
                + ", completed: " + completed + ", aborted: " + aborted + ", redirected: " + redirected
                + "\ncomplete replicas left by failures: " + left + ", lowest: " + lowest
                + "; changes completed with an undetected failure: " + unnoticed;
    }
}
