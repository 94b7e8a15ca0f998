package io.trivet.simulation.history;

import java.util.concurrent.TimeUnit;

/**
 * What a check takes for granted.
 *
 * @param unit the unit of the calls' times
 * @param skewMillis by how many milliseconds the clocks that decide on expiry may differ from the calls' clock
 * @param maxStates how many states of one key each of up to four searches looks at, beside the calls' own number, before
 *     the key is given up as undecided
 */
public record CheckerLimits(TimeUnit unit, long skewMillis, long maxStates) {
    public static final CheckerLimits DEFAULT = new CheckerLimits(TimeUnit.MILLISECONDS, 0, 1_000_000);

    public CheckerLimits withSkew(long millis) {
        return new CheckerLimits(unit, millis, maxStates);
    }

    public CheckerLimits withUnit(TimeUnit timesUnit) {
        return new CheckerLimits(timesUnit, skewMillis, maxStates);
    }

    public CheckerLimits withMaxStates(long states) {
        return new CheckerLimits(unit, skewMillis, states);
    }

    /** The earliest moment at which a value may expire that was given this time to live at {@code invoked} or later. */
    long earliestExpiry(long invoked, long ttl) {
        return plus(invoked, Math.max(0, ttl - skewMillis));
    }

    /** The latest moment, {@link RecordedCall#NEVER} for a write that may have been made at any time. */
    long latestExpiry(long returned, long ttl) {
        return returned == RecordedCall.NEVER ? RecordedCall.NEVER : plus(returned, ttl + skewMillis);
    }

    private long plus(long time, long millis) {
        long sum = time + unit.convert(millis, TimeUnit.MILLISECONDS);
        return sum < time ? RecordedCall.NEVER - 1 : sum;
    }
}
