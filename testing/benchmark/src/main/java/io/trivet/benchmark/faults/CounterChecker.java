package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.CounterChecker.Violation.Kind;
import io.trivet.benchmark.faults.CounterStore.Counter;
import io.trivet.benchmark.faults.CounterStore.WriteOutcome;
import java.util.Optional;

/**
 * Checks the reads and writes of one counter for consistency. A single client increments the counter, one conditional
 * write at a time.
 *
 * <p>Every read must therefore lie between two bounds. The lower bound is the highest value that was acknowledged or
 * read. The upper bound is the highest value that may have been written.
 */
final class CounterChecker {
    private final String key;
    private long lowerBound;
    private long upperBound;
    private int reads;
    private int acknowledged;
    private int unknownWrites;

    CounterChecker(String key) {
        this.key = key;
    }

    String key() {
        return key;
    }

    int reads() {
        return reads;
    }

    int acknowledged() {
        return acknowledged;
    }

    int unknownWrites() {
        return unknownWrites;
    }

    Optional<Violation> checkRead(Counter counter) {
        reads++;
        Optional<Violation> violation = check(counter, Kind.STALE);
        raiseBounds(counter.value());
        return violation;
    }

    /** After the load has stopped, a missing write counts as lost instead of stale. */
    Optional<Violation> checkFinalRead(Counter counter) {
        return check(counter, Kind.LOST);
    }

    private Optional<Violation> check(Counter counter, Kind whenOlder) {
        if (counter.value() < lowerBound) {
            return violation(whenOlder, "expected at least %d, but read %d", lowerBound, counter.value());
        }
        if (counter.value() > upperBound) {
            return violation(Kind.WRONG, "read %d, but the highest value written is %d", counter.value(), upperBound);
        }
        if (counter.value() != counter.version()) {
            return violation(Kind.WRONG, "value %d does not match version %d", counter.value(), counter.version());
        }
        return Optional.empty();
    }

    Optional<Violation> checkWrite(long value, WriteOutcome outcome) {
        return switch (outcome) {
            case DONE -> checkAcknowledged(value);
            case REJECTED -> checkRejected(value);
            case UNKNOWN -> {
                unknownWrites++;
                upperBound = Math.max(upperBound, value);
                yield Optional.empty();
            }
            case NOT_DONE -> Optional.empty();
        };
    }

    private Optional<Violation> checkAcknowledged(long value) {
        acknowledged++;
        // The write's condition matched value - 1. If a higher value was already known, the store has lost it.
        Optional<Violation> violation = value <= lowerBound
                ? violation(Kind.LOST, "the value was %d, but an increment to %d succeeded", lowerBound, value)
                : Optional.empty();
        raiseBounds(value);
        return violation;
    }

    /** Only this client's own earlier write with an unknown outcome can make the condition fail. */
    private Optional<Violation> checkRejected(long value) {
        return upperBound >= value
                ? Optional.empty()
                : violation(Kind.WRONG, "the increment to %d was rejected, but the value is %d", value, lowerBound);
    }

    private void raiseBounds(long value) {
        lowerBound = Math.max(lowerBound, value);
        upperBound = Math.max(upperBound, lowerBound);
    }

    private Optional<Violation> violation(Kind kind, String format, long one, long other) {
        return Optional.of(new Violation(kind, "key " + key + ": " + format.formatted(one, other) + "."));
    }

    /** A response that a consistent store must never give. */
    record Violation(Kind kind, String message) {
        enum Kind {
            /** A read returned an older value than the client already knew. */
            STALE,
            /** An acknowledged write has disappeared. */
            LOST,
            /** A read returned a value or version that was never written, or a valid write was rejected. */
            WRONG
        }

        @Override
        public String toString() {
            return kind + ": " + message;
        }
    }
}
