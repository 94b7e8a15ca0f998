package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ProbeStatsTest {
    private final ProbeStats notes = new ProbeStats();

    @Test
    void saysNothingOfTheTimeBeforeTheFirstSuccess() {
        notes.recordError();
        assertEquals('n', notes.endSecond(true));
        notes.recordSuccess(9, "w1");
        assertEquals('n', notes.endSecond(true));
        assertEquals('r', notes.endSecond(true));
    }

    @Test
    void tellsServedFromServedWithAnErrorFromWrong() {
        notes.recordSuccess(9, "w1");
        notes.endSecond(true);
        notes.recordSuccess(9, "w1");
        assertEquals('g', notes.endSecond(true));
        notes.recordSuccess(9, "w1");
        notes.recordError();
        assertEquals('a', notes.endSecond(true));
        notes.recordSuccess(9, "w1");
        notes.recordStaleRead();
        assertEquals('w', notes.endSecond(true));
    }

    @Test
    void blamesNobodyForTimeInWhichItStoodStillItself() {
        notes.recordSuccess(9, "w1");
        notes.endSecond(true);
        assertEquals('n', notes.endSecond(false));
        notes.recordSuccess(9, "w1");
        assertEquals('g', notes.endSecond(false));
        notes.recordStaleRead();
        assertEquals('w', notes.endSecond(false));
    }

    @Test
    void reckonsQuantiles() {
        for (int millis = 1; millis <= 101; millis++) {
            notes.recordSuccess(millis, "w1");
        }
        assertEquals(51L, notes.toJson().getLong("p50"));
        assertEquals(100L, notes.toJson().getLong("p99"));
        assertEquals(101L, notes.toJson().getLong("worst"));
    }
}
