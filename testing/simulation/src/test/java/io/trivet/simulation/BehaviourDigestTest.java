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
        assertEquals("ebb3be1e4f8cc1ad", digest("--seeds", "100"));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("415c74bc02466b3a", digest("--seeds", "30", "--watch"));
    }

    @Test
    void behaviourWithTransactionsIsUnchanged() throws InterruptedException {
        assertEquals("21d64cd679f4834f", digest("--seeds", "15", "--transactions"));
    }
}
