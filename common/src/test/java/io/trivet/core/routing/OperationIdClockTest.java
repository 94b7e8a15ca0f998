package io.trivet.core.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.OperationId;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OperationIdClockTest {
    private static final long HOUR = 3_600_000;

    private final GatewayTestScheduler timing = new GatewayTestScheduler();
    private final OperationIdClock clock = new OperationIdClock(timing, new Random(1)::nextLong);

    @Test
    void idsRiseAndDoNotRunAheadOfTheClock() {
        OperationId last = OperationId.NONE;
        for (int i = 0; i < 100_000; i++) {
            OperationId next = clock.next();
            assertTrue(next.isAbove(last) && next.isVersion7());
            last = next;
        }
        assertEquals(timing.wallClockMillis(), last.timeMillis());
    }

    @Test
    void idsRiseWhereTheRandomBitsOfAMillisecondAreUsedUp() {
        OperationId highest = OperationId.of(timing.wallClockMillis(), -1, -1);
        OperationId next = clock.nextAbove(highest);
        assertTrue(next.isAbove(highest));
        assertEquals(highest.timeMillis() + 1, next.timeMillis());
    }

    @Test
    void anIdFarAheadConcernsItsKeyAlone() {
        OperationId far = OperationId.of(timing.wallClockMillis() + 7 * HOUR, 1, 2);
        clock.observe(far.timeMillis());
        assertTrue(clock.nextAbove(far).isAbove(far));
        assertTrue(clock.nextAbove(far).isAbove(far));
        OperationId other = clock.next();
        assertTrue(other.timeMillis() < timing.wallClockMillis() + HOUR / 2);
        assertTrue(clock.next().isAbove(other));
    }

    @Test
    void aClockThatIsSetBackTakesTheIdsAlong() {
        OperationId before = clock.next();
        timing.setBack(2 * HOUR);
        OperationId after = clock.next();
        assertTrue(after.timeMillis() < before.timeMillis() - HOUR);
        assertTrue(clock.next().isAbove(after));
    }

    @Test
    void theClockNeverRunsBehindATimeItWasTold() {
        clock.observe(timing.wallClockMillis() + 700);
        clock.observe(timing.wallClockMillis() + 300);
        assertEquals(timing.wallClockMillis() + 700, clock.next().timeMillis());
        timing.pass(1_000);
        assertEquals(timing.wallClockMillis(), clock.next().timeMillis());
    }
}
