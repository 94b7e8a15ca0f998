package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResourceUseTest {
    @Test
    void findsSteadyGrowth() {
        assertTrue(ResourceUse.keepsGrowing(List.of(100L, 106L, 112L, 118L, 124L, 130L, 136L, 142L, 148L)));
    }

    @Test
    void findsAFileThatGrowsInMostRounds() {
        assertTrue(ResourceUse.peakKeepsRising(List.of(8L, 9L, 10L, 11L, 11L, 13L, 14L, 14L, 17L), 1));
    }

    @Test
    void ignoresOneLastingStepOfAFile() {
        assertFalse(ResourceUse.peakKeepsRising(List.of(8L, 9L, 9L, 9L, 9L, 9L, 17L, 17L, 17L), 1));
    }

    @Test
    void ignoresTheWarmUpAndOnePeak() {
        assertFalse(ResourceUse.keepsGrowing(List.of(10L, 50L, 90L, 100L, 102L, 99L, 101L, 300L, 103L)));
    }
}
