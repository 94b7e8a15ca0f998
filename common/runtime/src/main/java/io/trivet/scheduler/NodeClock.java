package io.trivet.scheduler;

import io.trivet.core.history.VersionList;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The wall clock that a node uses. Any thread may read it.
 *
 * <p>It shows the system clock, unless that clock has left the time on which the workers last agreed. It then counts on
 * from that time with the monotonic clock. So a jump of the system clock expires nothing, and spoils no new expiry.
 */
public final class NodeClock {
    /** The node follows smaller jumps at once. They fit into the margin of a lock with the default lease. */
    public static final long TOLERANCE_MILLIS = 1_000;

    private final ClockJumps jumps = new ClockJumps();
    private final LongSupplier system;
    private final LongSupplier monotonic;
    private volatile OptionalLong agreedOrigin = OptionalLong.empty();
    private volatile OptionalLong reachedOrigin = OptionalLong.empty();
    private volatile boolean outvoted;

    public NodeClock(LongSupplier system, LongSupplier monotonic) {
        this.system = system;
        this.monotonic = monotonic;
    }

    public long millis() {
        return correct(systemMillis());
    }

    /**
     * Returns 0 until the first comparison, so that a node that starts with a wrong clock finds nothing due. Until the
     * workers agree, returns the latest time that a majority of their clocks has reached.
     */
    public long agreedMillis() {
        if (agreedOrigin.isPresent()) {
            return millis();
        }
        return reachedOrigin.isPresent() ? reachedOrigin.getAsLong() + monotonic.getAsLong() : 0;
    }

    public long systemMillis() {
        return system.getAsLong();
    }

    /** Returns how far the system clock is ahead of the time in use, or 0 while the node follows that clock. */
    public long errorMillis() {
        long systemMillis = systemMillis();
        return systemMillis - correct(systemMillis);
    }

    private long correct(long systemMillis) {
        OptionalLong origin = agreedOrigin;
        if (origin.isEmpty()) {
            return systemMillis;
        }
        long counted = origin.getAsLong() + monotonic.getAsLong();
        return Math.abs(systemMillis - counted) <= TOLERANCE_MILLIS ? systemMillis : counted;
    }

    /** Whether the system clock is far from the clocks of a majority of the workers. */
    public boolean isWrong() {
        return outvoted && errorMillis() != 0;
    }

    /** Whether the last comparison still speaks for the system clock. */
    public boolean isConfirmed() {
        return agreedOrigin.isPresent() && errorMillis() == 0;
    }

    /** @param origin the agreed time minus the time of the monotonic clock */
    public void onCompared(long origin, boolean systemClockIsWrong) {
        noteJumpTo(origin);
        agreedOrigin = OptionalLong.of(origin);
        outvoted = systemClockIsWrong;
    }

    /** @param origin the latest time that a majority has reached, minus the time of the monotonic clock */
    public void onReachedByMajority(long origin) {
        if (agreedOrigin.isEmpty()) {
            noteJumpTo(origin);
        }
        reachedOrigin = OptionalLong.of(origin);
    }

    private void noteJumpTo(long origin) {
        long before = agreedMillis();
        long after = origin + monotonic.getAsLong();
        if (before == 0) {
            jumps.onFirstComparison(after);
        } else if (Math.abs(after - before) > VersionList.MAX_SKEW_MILLIS) {
            jumps.onJump(before, after);
        }
    }

    public ClockJumps jumps() {
        return jumps;
    }
}
