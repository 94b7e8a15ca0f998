package io.trivet.simulation.workload;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.GatewayResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the fencing numbers that clients receive against the order of their calls. */
public final class FencingCheck {
    /** Identifies one change of a key that exists. A touch keeps the ETag, but raises the version. */
    private record ValueState(Bytes key, RowStamp etag, long version) {}

    private final Map<Bytes, Long> highest = new HashMap<>();
    private final Map<Bytes, Set<Long>> written = new HashMap<>();
    private final Map<ValueState, Long> numbers = new HashMap<>();
    private long floor;

    public void onFloorRaised(long raised) {
        floor = Math.max(floor, raised);
    }

    /** Returns the highest number that any client has received for the key. A write must also exceed the floor. */
    long highest(Bytes key, Operation.Action action) {
        return Math.max(highest.getOrDefault(key, 0L), action instanceof Operation.Action.Get ? 0 : floor);
    }

    /**
     * Returns the violation, if there is one.
     *
     * @param before the result of {@link #highest} when the call began
     */
    Optional<String> check(Bytes key, long before, GatewayResult result) {
        // Declines, failures and reads of absent keys have no number to check. Linearizability judges them.
        boolean valid = true;
        if (result instanceof GatewayResult.Done done && !done.reply().isDecline()) {
            WriteReply reply = done.reply();
            valid = reply.fencingNumber() > before
                    && written.computeIfAbsent(key, first -> new HashSet<>()).add(reply.fencingNumber())
                    && record(new ValueState(key, reply.etag(), reply.version()), reply.fencingNumber());
        } else if (result instanceof GatewayResult.Found found && found.row().isPresent()) {
            KeyState state = found.row().get().state();
            valid = state.fencingNumber() >= before
                    && record(new ValueState(key, state.etag(), state.version()), state.fencingNumber());
        }
        return valid
                ? Optional.empty()
                : Optional.of("wrong fencing number for " + key + " after " + before + ": " + result);
    }

    /** Returns false if the same change was reported with another number. All deletes have version 0. */
    private boolean record(ValueState state, long number) {
        highest.merge(state.key(), number, Math::max);
        return state.version() == 0 || numbers.computeIfAbsent(state, first -> number) == number;
    }
}
