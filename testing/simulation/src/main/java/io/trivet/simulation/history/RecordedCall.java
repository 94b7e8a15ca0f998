package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;

/**
 * One operation as its client saw it, including all retries with the same id. A call precedes another only if it
 * returned strictly before the other was invoked.
 *
 * @param invoked the time of the request, in the unit of {@link CheckerLimits}
 * @param returned the time of the response, or {@link #NEVER} if the outcome is unknown
 */
public record RecordedCall(
        Bytes key,
        OperationId id,
        Operation.Action action,
        Precondition condition,
        long invoked,
        long returned,
        CallResult result) {
    public static final long NEVER = Long.MAX_VALUE;

    public RecordedCall {
        if (invoked > returned) {
            throw new IllegalArgumentException(id + " returned at " + returned + ", before it was invoked");
        }
    }

    public boolean isRead() {
        return action instanceof Operation.Action.Get;
    }

    public boolean isUnknown() {
        return result instanceof CallResult.Unknown;
    }

    public RecordedCall withResult(CallResult newResult, long when) {
        return new RecordedCall(key, id, action, condition, invoked, when, newResult);
    }

    @Override
    public String toString() {
        return "[" + invoked + ".." + (returned == NEVER ? "" : returned) + "] " + CallFormat.action(action)
                + (condition.equals(Precondition.NONE) ? "" : " if " + CallFormat.condition(condition)) + " -> "
                + result
                + "  (" + id + ")";
    }
}
