package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import org.junit.jupiter.api.Test;

class SilenceTimerTest {
    private final VirtualTime time = new VirtualTime();
    private final SimScheduler node = new SimScheduler(time, 0, SimWallClock.exact());
    private boolean silent;

    @Test
    void aNodeDoesNotCountItsOwnFreeze() {
        new SilenceTimer(node, () -> 100, () -> 0, () -> silent = true).start();

        node.pause(5_000);
        time.runUntil(5_050);
        assertFalse(silent);

        time.runUntil(5_100);
        assertTrue(silent);
    }
}
