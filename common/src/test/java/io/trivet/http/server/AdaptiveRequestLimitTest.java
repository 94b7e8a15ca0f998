package io.trivet.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Tests how the request limit follows the latency. */
class AdaptiveRequestLimitTest {
    private static final int MAX = 4_000;
    private static final long FAST = 5;
    private static final long SLOW = AdaptiveRequestLimit.SLOW_MILLIS + 2 * FAST + 1;

    private final AdaptiveRequestLimit throttle = new AdaptiveRequestLimit(MAX, 1, 0);
    private long now;

    /** Returns the limit after one window with the given numbers of fast and slow operations. */
    private int after(int inFlight, int fast, int slow) {
        done(fast, FAST);
        done(slow, SLOW);
        now += AdaptiveRequestLimit.WINDOW_MILLIS;
        return throttle.update(now, inFlight);
    }

    private void done(int count, long millis) {
        for (int i = 0; i < count; i++) {
            throttle.recordLatency(millis);
        }
    }

    private void slowDown() {
        for (int i = 0; i < 10; i++) {
            after(MAX, 1, 100);
        }
    }

    private void open() {
        for (int i = 0; i < 10; i++) {
            after(MAX, 100, 0);
        }
    }

    @Test
    void growsWhileOperationsAreFast() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, throttle.update(0, 0));
        for (int i = 0; i < 10; i++) {
            after(MAX, 100, 9);
        }
        assertEquals(MAX, throttle.update(now, MAX));
    }

    @Test
    void shrinksQuicklyWhileOperationsAreSlow() {
        open();
        int limit = after(MAX, 10, 100);
        for (int i = 0; i < 6; i++) {
            assertTrue(after(limit, 10, 100) < limit);
            limit = throttle.update(now, limit);
        }
        assertEquals(AdaptiveRequestLimit.MIN_LIMIT, after(limit, 10, 100));
        assertEquals(AdaptiveRequestLimit.MIN_LIMIT, after(limit, 10, 100));
    }

    /** With 150 ms between the zones, every operation needs one or two round trips. */
    @Test
    void distanceIsNotOverload() {
        int limit = AdaptiveRequestLimit.INITIAL_LIMIT;
        for (int i = 0; i < 30; i++) {
            done(30, 155);
            done(70, 310);
            limit = after(limit, 0, 0);
        }
        assertEquals(MAX, limit);
    }

    @Test
    void aDelayThatGrowsWithTheLoadIsOverload() {
        int limit = AdaptiveRequestLimit.INITIAL_LIMIT;
        for (int i = 0; i < 100; i++) {
            done(100, 10L * limit);
            limit = after(limit, 0, 0);
            assertTrue(limit <= AdaptiveRequestLimit.INITIAL_LIMIT);
        }
    }

    @Test
    void shrinksToHalfOfTheActiveRequests() {
        after(200, 10, 100);
        assertEquals(100, after(200, 10, 100));
    }

    /** After a short disk stall, all delayed operations complete in the same window. */
    @Test
    void ignoresASingleSlowWindow() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(200, 10, 100));
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(100, 100, 0));
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(200, 10, 100));
    }

    @Test
    void holdsWhileSomeOperationsAreSlow() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT, 100, 11));
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT, 51, 50));
    }

    /** Low load is not evidence that higher load would be fast too. */
    @Test
    void doesNotGrowUnderLowLoad() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT / 2, 100, 0));
        open();
        assertEquals(MAX, after(1, 100, 0));
    }

    @Test
    void recoversWhileIdle() {
        slowDown();
        now += 40 * AdaptiveRequestLimit.WINDOW_MILLIS;
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, throttle.update(now, 0));
    }

    @Test
    void ignoresAnOldSlowWindow() {
        done(100, SLOW);
        now += 41 * AdaptiveRequestLimit.WINDOW_MILLIS;
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, throttle.update(now, 0));
    }

    /** This happens while all requests are waiting for their deadline. */
    @Test
    void holdsWhileNothingCompletes() {
        slowDown();
        assertEquals(AdaptiveRequestLimit.MIN_LIMIT, after(AdaptiveRequestLimit.MIN_LIMIT, 0, 0));
    }

    /** They may have waited for a failover. */
    @Test
    void ignoresAFewSlowOperations() {
        assertEquals(AdaptiveRequestLimit.INITIAL_LIMIT, after(AdaptiveRequestLimit.INITIAL_LIMIT, 0, 7));
    }

    @Test
    void isConstantWithinAWindow() {
        done(100, SLOW);
        assertEquals(
                AdaptiveRequestLimit.INITIAL_LIMIT, throttle.update(now + AdaptiveRequestLimit.WINDOW_MILLIS - 1, MAX));
    }

    @Test
    void respectsAMaximumBelowTheUsualMinimum() {
        AdaptiveRequestLimit low = new AdaptiveRequestLimit(5, 1, 0);
        for (int i = 0; i < 100; i++) {
            low.recordLatency(SLOW);
        }
        assertEquals(5, low.update(AdaptiveRequestLimit.WINDOW_MILLIS, 5));
    }
}
