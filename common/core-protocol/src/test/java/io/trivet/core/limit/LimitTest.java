package io.trivet.core.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LimitTest {
    private long now;
    private final LimitRegistry registry = new LimitRegistry(() -> now, Map.of(LimitName.WATCH_POLLS, 2L));
    private final Limit limit = registry.open(LimitName.WATCH_POLLS, 1_000);

    @Test
    void refusesAboveItsCeilingUntilSomethingIsReleased() {
        assertTrue(limit.tryTake(2));
        assertFalse(limit.tryTake(1));
        limit.release(1);

        assertTrue(limit.tryTake(1));
        assertEquals(2, limit.used());
        assertEquals(1, registry.refusals(LimitName.WATCH_POLLS));
    }

    @Test
    void isStuckOnlyWhileItRefusesWorkAndNoWorkEnds() {
        limit.add(2);
        refuseForSeconds(5);
        assertEquals(5_000, limit.stuckMillis());

        limit.release(1);
        limit.add(1);
        assertEquals(0, limit.stuckMillis());

        refuseForSeconds(2);
        now += 3_600_000;
        assertEquals(0, limit.stuckMillis());
    }

    @Test
    void workThatComesAndGoesDoesNotHideALeak() {
        limit.add(2);
        refuseForSeconds(5);
        limit.add(1);
        limit.release(1);

        assertEquals(5_000, limit.stuckMillis());
    }

    @Test
    void isNotStuckIfItOnlyRefusesRequestsThatNeverFit() {
        limit.add(1);
        refuseForSeconds(5);

        assertEquals(0, limit.stuckMillis());
    }

    @Test
    void isNotStuckIfClientsMayHoldIt() {
        Limit watchers = registry.open(LimitName.HTTP_WATCHERS, 1);
        watchers.add(1);
        watchers.refuse();
        now += 5_000;
        watchers.refuse();

        assertEquals(0, watchers.stuckMillis());
    }

    @Test
    void aClosedScopeLeavesOnlyItsRefusals() {
        LimitRegistry scope = registry.newScope(7);
        scope.open(LimitName.CACHED_KEYS, 0).refuse();
        assertEquals(1, registry.named(LimitName.CACHED_KEYS).count());

        scope.close();

        assertEquals(0, registry.named(LimitName.CACHED_KEYS).count());
        assertEquals(1, registry.refusals(LimitName.CACHED_KEYS));
    }

    private void refuseForSeconds(int seconds) {
        assertFalse(limit.tryTake(3));
        now += seconds * 1_000L;
        assertFalse(limit.tryTake(3));
    }
}
