package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;

/**
 * One operation as its client saw it, with whatever retries were made under its id. One call came before another only
 * if it returned <em>before</em> the other was invoked: at the same instant they are concurrent.
 *
 * @param invoked when it was sent, in the unit of {@link CheckerLimits}
 * @param returned when it was answered, {@link #NEVER} when nobody knows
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
