package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import java.util.List;
import java.util.stream.Collectors;

/** Explains why a key's history failed the check, and lists the calls involved. */
public record HistoryViolation(Kind kind, Bytes key, String explanation, List<RecordedCall> calls) {
    public enum Kind {
        /** No order of the calls explains their results. */
        NOT_LINEARIZABLE,
        /** The search ran out of budget. Never treat this as a pass. */
        UNDECIDED
    }

    @Override
    public String toString() {
        return kind + ", key " + key + ": " + explanation
                + calls.stream().map(call -> "\n    " + call).collect(Collectors.joining());
    }
}
