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
        assertEquals("559c2f9092bca3ff", digest("--seeds", "32"));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("9739df85ffdf8127", digest("--seeds", "10", "--watch"));
    }

    @Test
    void behaviourWithTransactionsIsUnchanged() throws InterruptedException {
        assertEquals("0e35cbd1f75e11fe", digest("--seeds", "5", "--transactions"));
    }
}
