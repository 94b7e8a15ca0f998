package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Pins the protocol's behaviour. Update a digest only if you mean to change messages, timers or random choices. */
final class BehaviourDigestTest {
    @Test
    void behaviourIsUnchanged() throws InterruptedException {
        assertEquals("f39e3da7e7cb42d4", BehaviourDigest.compute(SimulateOptions.parse("--seeds", "100")));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("5036a7cd2a580046", BehaviourDigest.compute(SimulateOptions.parse("--seeds", "30", "--watch")));
    }
}
