package io.trivet.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AdaptiveRequestLimitTest {
    private static final int MOST = 4_000;
    private static final long SLOW_MILLIS = 500;
    private static final long SLOW = TimeUnit.MILLISECONDS.toNanos(SLOW_MILLIS) + 1;
    private static final long FAST = TimeUnit.MILLISECONDS.toNanos(5);

    private final AdaptiveRequestLimit throttle = new AdaptiveRequestLimit(MOST, SLOW_MILLIS, 0);
    private long now;

    /** What the limit is after a window in which so many operations were done. */
    private int after(int underWay, int fast, int slow) {
        done(fast, FAST);
        done(slow, SLOW);
        now += AdaptiveRequestLimit.WINDOW_NANOS;
        return throttle.limit(now, underWay);
    }

    private void done(int count, long nanos) {
        for (int i = 0; i < count; i++) {
            throttle.recordLatency(nanos);
        }
    }

    private void slowDown() {
        for (int i = 0; i < 10; i++) {
            after(MOST, 0, 100);
        }
    }

    private void open() {
        for (int i = 0; i < 10; i++) {
            after(MOST, 100, 0);
        }
    }

    @Test
    void itBeginsWithSomeAndTakesOnMoreWhileAllIsFast() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, throttle.limit(0, 0));
        for (int i = 0; i < 10; i++) {
            after(MOST, 100, 9);
        }
        assertEquals(MOST, throttle.limit(now, MOST));
    }

    @Test
    void whatGetsSlowIsTakenOnNoMoreWithinSeconds() {
        open();
        int limit = after(MOST, 10, 100);
        for (int i = 0; i < 6; i++) {
            assertTrue(after(limit, 10, 100) < limit);
            limit = throttle.limit(now, limit);
        }
        assertEquals(AdaptiveRequestLimit.MIN_LIMIT, after(limit, 10, 100));
        assertEquals(AdaptiveRequestLimit.MIN_LIMIT, after(limit, 10, 100));
    }

    @Test
    void whatIsUnderWayIsWhatWasTooMuch() {
        after(200, 10, 100);
        assertEquals(100, after(200, 10, 100));
    }

    /** The disk stood still for a moment: all that waited for it got done at once. */
    @Test
    void oneSlowWindowIsNotTooMuch() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(200, 10, 100));
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(100, 100, 0));
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(200, 10, 100));
    }

    @Test
    void whenSomeAreSlowItStays() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT, 100, 11));
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT, 51, 50));
    }

    /** How fast more of them would be, nobody knows. */
    @Test
    void whatIsNotUsedDoesNotGrow() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT / 2, 100, 0));
        open();
        assertEquals(MOST, after(1, 100, 0));
    }

    @Test
    void itIsAsInTheBeginningAgainWhenNobodyComes() {
        slowDown();
        now += 40 * AdaptiveRequestLimit.WINDOW_NANOS;
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, throttle.limit(now, 0));
    }

    @Test
    void aSlowWindowOfLongAgoCountsNoMore() {
        done(100, SLOW);
        now += 41 * AdaptiveRequestLimit.WINDOW_NANOS;
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, throttle.limit(now, 0));
    }

    /** While all that is under way waits for its deadline. */
    @Test
    void itStaysWhenNothingGetsDone() {
        slowDown();
        assertEquals(AdaptiveRequestLimit.MIN_LIMIT, after(AdaptiveRequestLimit.MIN_LIMIT, 0, 0));
    }

    /** They may have waited for a takeover. */
    @Test
    void aFewSlowOnesSayNothing() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT, 0, 7));
    }

    @Test
    void betweenTwoWindowsItIsTheSame() {
        done(100, SLOW);
        assertEquals(
                AdaptiveRequestLimit.INITIAL_LIMIT, throttle.limit(now + AdaptiveRequestLimit.WINDOW_NANOS - 1, MOST));
    }

    @Test
    void aLowerMostIsTheLeast() {
        AdaptiveRequestLimit low = new AdaptiveRequestLimit(5, SLOW_MILLIS, 0);
        for (int i = 0; i < 100; i++) {
            low.recordLatency(SLOW);
        }
        assertEquals(5, low.limit(AdaptiveRequestLimit.WINDOW_NANOS, 5));
    }
}
