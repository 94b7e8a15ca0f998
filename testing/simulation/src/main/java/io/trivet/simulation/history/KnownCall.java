package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Operation;
import io.trivet.core.data.WriteReply;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A transaction or a single operation whose effect is known, as {@link StrictSerializability} needs it.
 *
 * @param returned the time of the response, or {@link RecordedCall#NEVER} if the client never got one
 * @param failedCondition the first condition that did not hold, or {@link #ALL_HELD}
 * @param reads only those that the client saw
 * @param writes the applied writes, and a write that was declined for the state of its key
 */
public record KnownCall(
        int number,
        long invoked,
        long returned,
        List<Condition.Matches> conditions,
        int failedCondition,
        Map<Bytes, CallResult> reads,
        Map<Bytes, Write> writes) {
    public static final int ALL_HELD = -1;

    /** An operation that changes a key, and its result. */
    public record Write(Operation.Action action, WriteReply reply) {
        boolean isApplied() {
            return !reply.isDecline();
        }

        /** Returns whether the value has a time to live after this write. */
        boolean expires(boolean expiredBefore) {
            if (action instanceof Operation.Action.Put put) {
                return put.ttlMillis() != Operation.Action.NO_TTL;
            } else if (action instanceof Operation.Action.Touch touch) {
                return touch.ttlMillis() != Operation.Action.NO_TTL;
            }
            return expiredBefore && reply.kind() == WriteReply.Kind.REPLACED;
        }
    }

    SortedSet<Bytes> keys() {
        SortedSet<Bytes> keys = new TreeSet<>(reads.keySet());
        keys.addAll(writes.keySet());
        conditions.forEach(condition -> keys.add(condition.key()));
        return keys;
    }

    /** Returns the calls that have changed the key, in the order of their fencing numbers. */
    static List<KnownCall> writersOf(Bytes key, List<KnownCall> calls) {
        return calls.stream()
                .filter(call ->
                        call.writes.containsKey(key) && call.writes.get(key).isApplied())
                .sorted(Comparator.comparingLong(
                        call -> call.writes.get(key).reply().fencingNumber()))
                .toList();
    }
}
