package io.trivet.core.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.OperationId;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OperationIdClockTest {
    private static final long HOUR = 3_600_000;

    private final GatewayTestScheduler scheduler = new GatewayTestScheduler();
    private final OperationIdClock clock = new OperationIdClock(scheduler, new Random(1)::nextLong);

    @Test
    void idsRiseAndDoNotRunAheadOfTheClock() {
        OperationId last = OperationId.NONE;
        for (int i = 0; i < 100_000; i++) {
            OperationId next = clock.next();
            assertTrue(next.isAbove(last) && next.isVersion7());
            last = next;
        }
        assertEquals(scheduler.wallClockMillis(), last.timeMillis());
    }

    @Test
    void idsRiseWhereTheRandomBitsOfAMillisecondAreUsedUp() {
        OperationId highest = OperationId.of(scheduler.wallClockMillis(), -1, -1);
        OperationId next = clock.nextAbove(highest);
        assertTrue(next.isAbove(highest));
        assertEquals(highest.timeMillis() + 1, next.timeMillis());
    }

    @Test
    void followsAnIdFarAheadOnlyUpToTheLimit() {
        OperationId far = OperationId.of(scheduler.wallClockMillis() + 7 * HOUR, 1, 2);
        clock.observe(far.timeMillis());
        assertTrue(clock.nextAbove(far).isAbove(far));
        assertTrue(clock.nextAbove(far).isAbove(far));
        OperationId other = clock.next();
        assertTrue(other.timeMillis() < scheduler.wallClockMillis() + HOUR / 2);
        assertTrue(clock.next().isAbove(other));
    }

    @Test
    void followsAWallClockThatIsSetFarBack() {
        OperationId before = clock.next();
        scheduler.setBack(2 * HOUR);
        OperationId after = clock.next();
        assertTrue(after.timeMillis() < before.timeMillis() - HOUR);
        assertTrue(clock.next().isAbove(after));
    }

    @Test
    void catchesUpWithObservedTimes() {
        clock.observe(scheduler.wallClockMillis() + 700);
        clock.observe(scheduler.wallClockMillis() + 300);
        assertEquals(scheduler.wallClockMillis() + 700, clock.next().timeMillis());
        scheduler.advance(1_000);
        assertEquals(scheduler.wallClockMillis(), clock.next().timeMillis());
    }
}
