package io.trivet.simulation.history;

import io.trivet.core.data.Operation;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.TreeSet;

/** Collects the numbers that clients saw, and how far all increments together can move a number. */
final class ObservedNumbers {
    /** Increments may overflow beyond this bound, so the checker assumes nothing there. */
    private static final long LARGE = Long.MAX_VALUE / 4;

    private final TreeSet<Long> observed = new TreeSet<>();
    private long maxDecrease;
    private long maxIncrease;

    ObservedNumbers(Collection<RecordedCall> calls) {
        for (RecordedCall call : calls) {
            if (call.action() instanceof Operation.Action.Increment increment) {
                maxIncrease += Math.clamp(increment.delta(), 0, LARGE);
                maxDecrease += Math.clamp(increment.delta(), -LARGE, 0);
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

    /** Whether this number was observed, or increments could turn it into an observed number. */
    boolean mayBecomeSeen(long number) {
        if (Math.abs(number) > LARGE || maxIncrease == LARGE || maxDecrease == -LARGE) {
            return true;
        }
        Long next = observed.ceiling(number + maxDecrease);
        return next != null && next <= number + maxIncrease;
    }
}
