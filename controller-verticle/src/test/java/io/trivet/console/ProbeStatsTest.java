package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ProbeStatsTest {
    private final ProbeStats stats = new ProbeStats();

    @Test
    void hasNoDataBeforeTheFirstSuccess() {
        stats.recordError();
        assertEquals('n', stats.endSecond(true));
        stats.recordSuccess(9, "w1");
        assertEquals('n', stats.endSecond(true));
        assertEquals('r', stats.endSecond(true));
    }

    @Test
    void distinguishesSuccessesErrorsAndStaleReads() {
        stats.recordSuccess(9, "w1");
        stats.endSecond(true);
        stats.recordSuccess(9, "w1");
        assertEquals('g', stats.endSecond(true));
        stats.recordSuccess(9, "w1");
        stats.recordError();
        assertEquals('a', stats.endSecond(true));
        stats.recordSuccess(9, "w1");
        stats.recordStaleRead();
        assertEquals('w', stats.endSecond(true));
    }

    @Test
    void aLocalStallIsNotAnOutage() {
        stats.recordSuccess(9, "w1");
        stats.endSecond(true);
        assertEquals('n', stats.endSecond(false));
        stats.recordSuccess(9, "w1");
        assertEquals('g', stats.endSecond(false));
        stats.recordStaleRead();
        assertEquals('w', stats.endSecond(false));
    }

    @Test
    void computesQuantiles() {
        for (int millis = 1; millis <= 101; millis++) {
            stats.recordSuccess(millis, "w1");
        }
        assertEquals(51L, stats.toJson().getLong("p50"));
        assertEquals(100L, stats.toJson().getLong("p99"));
        assertEquals(101L, stats.toJson().getLong("worst"));
    }
}
