package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Pins the protocol's behaviour. Update a digest only if you mean to change messages, timers or random choices. */
final class BehaviourDigestTest {
    private static String digest(String... arguments) throws InterruptedException {
        return BehaviourDigest.compute(CommandLine.populateCommand(new SimulateOptions(), arguments));
    }

    @Test
    void behaviourIsUnchanged() throws InterruptedException {
        assertEquals("ea9306575449f2e0", digest("--seeds", "32"));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("e64fedb640f73c6b", digest("--seeds", "10", "--watch"));
    }

    @Test
    void behaviourWithTransactionsIsUnchanged() throws InterruptedException {
        assertEquals("866b81c0b0987666", digest("--seeds", "5", "--transactions"));
    }
}
