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
        assertEquals("cc8df4cf3574e7ef", digest("--seeds", "100"));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("37677c9a4f3c5de7", digest("--seeds", "30", "--watch"));
    }

    @Test
    void behaviourWithTransactionsIsUnchanged() throws InterruptedException {
        assertEquals("e77df8f0603103ce", digest("--seeds", "15", "--transactions"));
    }
}
