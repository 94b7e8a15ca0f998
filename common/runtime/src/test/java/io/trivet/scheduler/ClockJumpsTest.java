package io.trivet.scheduler;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ClockJumpsTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 1_440 * MINUTE;

    private long realTime = 100 * DAY;
    private long error;
    private final NodeClock clock = new NodeClock(() -> realTime + error, () -> realTime);

    private void runWithError(long errorMillis, long forMillis) {
        error = errorMillis;
        clock.onCompared(errorMillis, false);
        realTime += forMillis;
    }

    private boolean affectsTheLast(long millis) {
        return clock.jumps().affect(clock.millis() - millis, clock.millis());
    }

    @Test
    void neitherAStartNorASmallCorrectionIsAJump() {
        runWithError(2_000, MINUTE);
        runWithError(0, MINUTE);
        assertFalse(affectsTheLast(DAY));
    }

    @Test
    void aWrongClockOfThisMachineAloneIsNotAJump() {
        error = DAY;
        clock.onCompared(0, true);
        runWithError(0, MINUTE);
        assertFalse(affectsTheLast(DAY));
    }

    @Test
    void clocksThatWereBehindAffectAllTimesBeforeTheirCorrection() {
        runWithError(-DAY, 10 * MINUTE);
        runWithError(0, 10 * MINUTE);
        assertTrue(affectsTheLast(11 * MINUTE));
        assertFalse(affectsTheLast(9 * MINUTE));
    }

    @Test
    void aCorrectionBeforeTheFirstAgreementIsAJump() {
        clock.onReachedByMajority(-DAY);
        runWithError(0, 10 * MINUTE);
        assertTrue(affectsTheLast(11 * MINUTE));
    }

    @Test
    void clocksThatWereAheadAlsoAffectTheirWrongTimeWhenItArrives() {
        runWithError(0, MINUTE);
        runWithError(DAY, 10 * MINUTE);
        runWithError(0, 10 * MINUTE);
        assertTrue(affectsTheLast(11 * MINUTE));
        assertFalse(affectsTheLast(9 * MINUTE));
        realTime += DAY;
        assertTrue(affectsTheLast(11 * MINUTE));
        assertFalse(affectsTheLast(9 * MINUTE));
    }
}
