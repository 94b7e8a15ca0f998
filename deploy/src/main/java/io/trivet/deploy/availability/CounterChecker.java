package io.trivet.deploy.availability;

import io.trivet.deploy.availability.CounterChecker.Violation.Kind;
import java.util.Optional;

/**
 * What the one client that writes a key knows of it. It counts the key up from nothing, each time on the condition that
 * it is what was read, one operation after the other. So whatever is read lies between two numbers: the newest that was
 * acknowledged or read before, and the newest that may have been written.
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

    /** Writes of which the client was not told what became of them. */
    int unknownWrites() {
        return unknownWrites;
    }

    Optional<Violation> checkRead(CounterStore.Counter counter) {
        reads++;
        Optional<Violation> violation = check(counter, Kind.STALE);
        raiseBounds(counter.value());
        return violation;
    }

    /** The last look: what is missing now will not come again. */
    Optional<Violation> checkFinalRead(CounterStore.Counter counter) {
        return check(counter, Kind.LOST);
    }

    private Optional<Violation> check(CounterStore.Counter counter, Kind whenOlder) {
        if (counter.value() < lowerBound) {
            return violation(whenOlder, "%d was known, and %d was read", lowerBound, counter.value());
        }
        if (counter.value() > upperBound) {
            return violation(Kind.WRONG, "%d was read, and nothing beyond %d was written", counter.value(), upperBound);
        }
        if (counter.value() != counter.version()) {
            return violation(Kind.WRONG, "%d is version %d: not written once each", counter.value(), counter.version());
        }
        return Optional.empty();
    }

    Optional<Violation> checkWrite(long value, CounterStore.WriteOutcome outcome) {
        return switch (outcome) {
            case DONE -> acknowledged(value);
            case REJECTED -> checkRejected(value);
            case UNKNOWN -> {
                unknownWrites++;
                upperBound = Math.max(upperBound, value);
                yield Optional.empty();
            }
            case NOT_DONE -> Optional.empty();
        };
    }

    private Optional<Violation> acknowledged(long value) {
        acknowledged++;
        // Its condition was that the number before it is there, so the one known by now was not.
        Optional<Violation> violation = value <= lowerBound
                ? violation(Kind.LOST, "%d was known, and %d was acknowledged all the same", lowerBound, value)
                : Optional.empty();
        raiseBounds(value);
        return violation;
    }

    /** Only an own write of unknown outcome can have come between. */
    private Optional<Violation> checkRejected(long value) {
        return upperBound >= value
                ? Optional.empty()
                : violation(Kind.WRONG, "%d was declined, and nobody else writes", value, lowerBound);
    }

    private void raiseBounds(long value) {
        lowerBound = Math.max(lowerBound, value);
        upperBound = Math.max(upperBound, lowerBound);
    }

    private Optional<Violation> violation(Kind kind, String format, long one, long other) {
        return Optional.of(new Violation(kind, "key " + key + ": " + format.formatted(one, other) + "."));
    }

    /** Something that must never be. */
    record Violation(Kind kind, String message) {
        enum Kind {
            /** A read was older than what its client knew. */
            STALE,
            /** What was acknowledged is gone. */
            LOST,
            /** Something else that was never written, or denied without a reason. */
            WRONG
        }

        @Override
        public String toString() {
            return kind + ": " + message;
        }
    }
}
