package io.trivet.worker;

import io.trivet.core.Scheduler;
import io.trivet.worker.store.StoreFailure;
import io.trivet.worker.store.StoreFailure.Kind;
import java.util.ArrayDeque;

/**
 * Tells a disk that is away for a moment from one that has lost what lies there: after each new connection that one
 * fails again where it is read, and a lane would be given back its partitions for a second or two, for ever.
 */
final class ReadErrors {
    static final int ENOUGH = 10;
    static final long WITHIN = 600_000;

    private final Scheduler timing;
    private final ArrayDeque<Long> errors = new ArrayDeque<>();

    ReadErrors(Scheduler timing) {
        this.timing = timing;
    }

    /** @param cause why a lane that had served was lost */
    Throwable judged(Throwable cause) {
        if (!(cause instanceof StoreFailure failure) || failure.kind() != Kind.UNREADABLE) {
            return cause;
        }
        errors.removeIf(at -> timing.nowMillis() - at > WITHIN);
        errors.add(timing.nowMillis());
        return errors.size() < ENOUGH
                ? cause
                : new StoreFailure(Kind.DAMAGED, "its database cannot be read any more: " + cause.getMessage(), cause);
    }
}
