package io.trivet.simulation.history;

import io.trivet.core.data.Operation;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.TreeSet;

/** The numbers that somebody was shown, and how far counting can get from any other. */
final class ObservedNumbers {
    /** Beyond it counting may fail, and nothing is taken for granted. */
    private static final long LARGE = Long.MAX_VALUE / 4;

    private final TreeSet<Long> observed = new TreeSet<>();
    private long maxDecrease;
    private long maxIncrease;

    ObservedNumbers(Collection<RecordedCall> calls) {
        for (RecordedCall call : calls) {
            if (call.action() instanceof Operation.Action.Increment increment) {
                maxIncrease += Math.min(LARGE, Math.max(0, increment.delta()));
                maxDecrease += Math.max(-LARGE, Math.min(0, increment.delta()));
                maxIncrease = Math.min(LARGE, maxIncrease);
                maxDecrease = Math.max(-LARGE, maxDecrease);
            }
            observedNumber(call).ifPresent(number -> observed.add(number));
        }
    }

    private static OptionalLong observedNumber(RecordedCall call) {
        if (call.result() instanceof CallResult.Read read && read.seen().isPresent()) {
            return ValueIndex.parse(read.seen().get().value());
        }
        boolean counted =
                call.action() instanceof Operation.Action.Increment && call.result() instanceof CallResult.Wrote;
        return counted
                ? OptionalLong.of(((CallResult.Wrote) call.result()).reply().counter())
                : OptionalLong.empty();
    }

    /** Whether a number, or what it may be counted up or down to, is among those that were shown. */
    boolean mayBecomeSeen(long number) {
        if (Math.abs(number) > LARGE || maxIncrease == LARGE || maxDecrease == -LARGE) {
            return true;
        }
        Long next = observed.ceiling(number + maxDecrease);
        return next != null && next <= number + maxIncrease;
    }
}
