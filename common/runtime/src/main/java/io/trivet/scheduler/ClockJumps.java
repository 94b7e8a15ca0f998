package io.trivet.scheduler;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Remembers when the time on which the workers agree has jumped. Jumps divide that time into <em>periods</em>, and only
 * times from the same period can be compared. Any thread may call this class.
 */
public final class ClockJumps {
    private static final int MAX_PERIODS = 100;

    private final Deque<Period> endedPeriods = new ArrayDeque<>();
    private long periodStartMillis;

    private record Period(long startMillis, long endMillis) {}

    synchronized void onFirstComparison(long millis) {
        periodStartMillis = millis;
    }

    synchronized void onJump(long fromMillis, long toMillis) {
        if (endedPeriods.size() == MAX_PERIODS) {
            endedPeriods.removeFirst();
        }
        endedPeriods.addLast(new Period(periodStartMillis, fromMillis));
        periodStartMillis = toMillis;
    }

    /** Whether the clocks have jumped since the start of this span, or had already shown a part of it before a jump. */
    public synchronized boolean affect(long startMillis, long endMillis) {
        boolean hasJumpedSince = !endedPeriods.isEmpty() && startMillis < periodStartMillis;
        return hasJumpedSince
                || endedPeriods.stream()
                        .anyMatch(period -> period.startMillis <= endMillis && startMillis <= period.endMillis);
    }
}
