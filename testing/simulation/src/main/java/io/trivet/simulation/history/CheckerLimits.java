package io.trivet.simulation.history;

import java.util.concurrent.TimeUnit;

/**
 * The assumptions and the search budget of a linearizability check.
 *
 * @param unit the unit of the calls' times
 * @param skewMillis how far the clocks that decide expiry may differ from the clock of the calls
 * @param maxStates the extra states that each search may visit before it reports a key as undecided
 */
public record CheckerLimits(TimeUnit unit, long skewMillis, long maxStates) {
    public static final CheckerLimits DEFAULT = new CheckerLimits(TimeUnit.MILLISECONDS, 0, 1_000_000);

    public CheckerLimits withSkew(long millis) {
        return new CheckerLimits(unit, millis, maxStates);
    }

    public CheckerLimits withUnit(TimeUnit timesUnit) {
        return new CheckerLimits(timesUnit, skewMillis, maxStates);
    }

    long earliestExpiry(long invoked, long ttl) {
        return plus(invoked, Math.max(0, ttl - skewMillis));
    }

    /** Returns {@link RecordedCall#NEVER} for a write of unknown outcome, which may take effect at any time. */
    long latestExpiry(long returned, long ttl) {
        return returned == RecordedCall.NEVER ? RecordedCall.NEVER : plus(returned, ttl + skewMillis);
    }

    private long plus(long time, long millis) {
        long sum = time + unit.convert(millis, TimeUnit.MILLISECONDS);
        return sum < time ? RecordedCall.NEVER - 1 : sum;
    }
}
