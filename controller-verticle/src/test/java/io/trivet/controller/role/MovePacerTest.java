package io.trivet.controller.role;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class MovePacerTest {
    private final MovePacer pacer = new MovePacer();

    @Test
    void theGapStartsWhenAllLeadersAreVerified() {
        assertTrue(pacer.mustPause(7, false, 0));
        assertTrue(pacer.mustPause(7, false, 1_000));
        assertTrue(pacer.mustPause(7, true, 999 + MovePacer.GAP_MILLIS));
        assertFalse(pacer.mustPause(7, true, 1_000 + MovePacer.GAP_MILLIS));
    }

    @Test
    void otherMapsDoNotProlongAPause() {
        assertTrue(pacer.mustPause(7, true, 0));
        assertFalse(pacer.mustPause(8, true, MovePacer.MAX_PAUSE_MILLIS));
    }

    @Test
    void aPartitionWithoutALeaderDelaysEachMapOnlyForAWhile() {
        assertTrue(pacer.mustPause(7, false, 0));
        assertFalse(pacer.mustPause(7, false, MovePacer.MAX_PAUSE_MILLIS));
        assertTrue(pacer.mustPause(8, true, 2 * MovePacer.MAX_PAUSE_MILLIS));
    }
}
