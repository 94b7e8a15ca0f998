package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Pins the protocol's behaviour. Update a digest only if you mean to change messages, timers or random choices. */
final class BehaviourDigestTest {
    @Test
    void behaviourIsUnchanged() throws InterruptedException {
        assertEquals("18902e4504eb6456", BehaviourDigest.compute(SimulateOptions.parse("--seeds", "100")));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("4d8000b3b925f50f", BehaviourDigest.compute(SimulateOptions.parse("--seeds", "30", "--watch")));
    }
}
