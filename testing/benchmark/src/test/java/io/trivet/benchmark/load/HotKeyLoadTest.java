package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class HotKeyLoadTest {
    private static LoadSample verify(long acknowledged, long unknown, long increase) {
        LoadSample sample = new LoadSample(acknowledged, unknown, 1, LatencyHistogram.of(List.of()), List.of());
        return HotKeyLoad.verify(new ClosedLoop.Outcome(sample, unknown), increase);
    }

    @Test
    void acceptsAnExactCount() {
        assertTrue(verify(10, 0, 10).remarks().isEmpty());
    }

    @Test
    void unknownOutcomesMayOrMayNotBeApplied() {
        assertTrue(verify(10, 2, 10).remarks().isEmpty());
        assertTrue(verify(10, 2, 12).remarks().isEmpty());
    }

    @Test
    void reportsLostAndDuplicatedIncrements() {
        assertEquals(List.of("1 increments LOST"), verify(10, 2, 9).remarks());
        assertEquals(List.of("1 increments APPLIED TWICE"), verify(10, 2, 13).remarks());
        assertEquals(1, verify(10, 0, 11).errors());
        assertEquals(1, verify(10, 0, 9).errors());
    }
}
