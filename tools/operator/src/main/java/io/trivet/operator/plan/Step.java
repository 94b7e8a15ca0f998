package io.trivet.operator.plan;

/**
 * The one thing that the operator does next, or the reason why it does nothing.
 *
 * @param target its meaning depends on the action
 * @param reason one word for the status and the event
 */
public record Step(Action action, int target, String reason, String message) {
    public static final Step DONE = done("The cluster matches its spec.");
    public static final Step PAUSED =
            new Step(Action.NONE, 0, "Paused", "The operator changes nothing, because the cluster is paused.");

    public enum Action {
        NONE,
        WAIT,
        /** The target is the new number of pods. */
        GROW,
        /** Ends an upgrade. It has no target. */
        FINALIZE,
        /** The target of these three is a number in the cluster map. */
        DRAIN,
        UNDRAIN,
        REMOVE,
        /** Moves the clients of a worker away before its removal. The target of this and the rest is an ordinal. */
        LEAVE,
        /** Deletes the claim and the pod of the last worker. */
        SHRINK,
        /** Deletes a pod. A ready pod must first agree to leave. */
        RESTART
    }

    static Step done(String message) {
        return new Step(Action.NONE, 0, "Done", message);
    }

    /** After a second cluster has replaced the first, a surplus worker's disk may hold the last copy of old keys. */
    public Step keepingDisks() {
        return switch (action) {
            case DRAIN, LEAVE, REMOVE, SHRINK ->
                waiting("Replaced", "Keeping all workers, because their disks may have keys of the first cluster.");
            case NONE, WAIT, GROW, FINALIZE, UNDRAIN, RESTART -> this;
        };
    }

    public boolean isDone() {
        return action == Action.NONE && this != PAUSED;
    }

    public static Step waiting(String reason, String message) {
        return new Step(Action.WAIT, 0, reason, message);
    }
}
