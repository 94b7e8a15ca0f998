package io.trivet.operator.plan;

import java.time.Duration;

/**
 * A worker's pod as Kubernetes shows it.
 *
 * @param age how long the pod has been ready, or not ready
 * @param outdated whether the pod was made for another spec than the StatefulSet's, or before a requested restart
 * @param claimDeleted whether a person has deleted the pod's claim, so that the data ends with the pod
 * @param problem the reason why the pod does not run; empty if Kubernetes knows none
 */
public record WorkerPod(
        String name,
        int ordinal,
        State state,
        Duration age,
        boolean outdated,
        Leaving leaving,
        boolean claimDeleted,
        String problem) {

    public enum State {
        /** The pod is being deleted, or does not exist yet. */
        ABSENT,
        NOT_RUNNING,
        /** The node has ended with exit code 3, and its container waits for a person. */
        HALTED,
        NOT_READY,
        READY
    }

    /**
     * The operator notes this on a pod before it asks the node to leave. A node that has left stays unready until it
     * restarts, even if the spec changes back, and the next operator must know that.
     */
    public enum Leaving {
        NO,
        FOR_RESTART,
        FOR_REMOVAL;

        public static final String ANNOTATION = "trivet.io/leaving";
    }

    public boolean isReady() {
        return state == State.READY;
    }

    boolean needsRestart() {
        return state != State.ABSENT && (outdated || leaving != Leaving.NO || claimDeleted);
    }

    public boolean isOlderThan(Duration limit) {
        return age.compareTo(limit) >= 0;
    }
}
