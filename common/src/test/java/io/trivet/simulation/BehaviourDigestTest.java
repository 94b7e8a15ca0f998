package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Pins the protocol's behaviour. Update a digest only if you mean to change messages, timers or random choices. */
final class BehaviourDigestTest {
    @Test
    void behaviourIsUnchanged() throws InterruptedException {
        assertEquals("6bcf8100c733da4d", BehaviourDigest.compute(SimulateOptions.parse("--seeds", "100")));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("ecf9e1d1500fa59a", BehaviourDigest.compute(SimulateOptions.parse("--seeds", "30", "--watch")));
    }
}
