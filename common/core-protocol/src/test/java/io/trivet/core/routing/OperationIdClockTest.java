package io.trivet.core.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OperationIdClockTest {
    private static final long HOUR = 3_600_000;
    private static final Bytes KEY = Bytes.utf8("k");

    private final GatewayTestScheduler scheduler = new GatewayTestScheduler();
    private final OperationIdClock clock = new OperationIdClock(scheduler, new Random(1)::nextLong);

    @Test
    void idsRiseAndDoNotRunAheadOfTheClock() {
        OperationId last = OperationId.NONE;
        for (int i = 0; i < 100_000; i++) {
            OperationId next = clock.next(KEY);
            assertTrue(next.isAbove(last) && next.isVersion7());
            last = next;
        }
        assertEquals(scheduler.wallClockMillis(), last.timeMillis());
    }

    @Test
    void idsRiseWhereTheRandomBitsOfAMillisecondAreUsedUp() {
        OperationId highest = OperationId.of(scheduler.wallClockMillis(), -1, -1);
        OperationId next = clock.nextAbove(KEY, highest);
        assertTrue(next.isAbove(highest));
        assertEquals(highest.timeMillis() + 1, next.timeMillis());
    }

    @Test
    void followsAnIdFarAhead() {
        OperationId far = OperationId.of(scheduler.wallClockMillis() + 7 * HOUR, 1, 2);
        clock.observe(KEY, far.timeMillis());
        assertTrue(clock.nextAbove(KEY, far).isAbove(far));
        assertTrue(clock.nextAbove(KEY, far).isAbove(far));
        OperationId other = clock.next(KEY);
        assertTrue(other.isAbove(far));
        assertTrue(clock.next(KEY).isAbove(other));
    }

    @Test
    void followsAWallClockThatIsSetFarBack() {
        OperationId before = clock.next(KEY);
        scheduler.setBack(60_000);
        OperationId after = clock.next(KEY);
        assertEquals(before.timeMillis() - 60_000, after.timeMillis());
        assertTrue(clock.next(KEY).isAbove(after));
    }

    @Test
    void remembersALimitedNumberOfKeys() {
        long ahead = scheduler.wallClockMillis() + 700;
        clock.observe(KEY, ahead);
        for (int i = 0; i < OperationIdClock.MAX_KEYS_AHEAD; i++) {
            clock.observe(Bytes.utf8("other" + i), ahead);
        }
        assertEquals(scheduler.wallClockMillis(), clock.next(KEY).timeMillis());
    }

    @Test
    void catchesUpWithObservedTimes() {
        clock.observe(KEY, scheduler.wallClockMillis() + 700);
        clock.observe(KEY, scheduler.wallClockMillis() + 300);
        assertEquals(scheduler.wallClockMillis() + 700, clock.next(KEY).timeMillis());
        scheduler.advance(1_000);
        assertEquals(scheduler.wallClockMillis(), clock.next(KEY).timeMillis());
    }
}
