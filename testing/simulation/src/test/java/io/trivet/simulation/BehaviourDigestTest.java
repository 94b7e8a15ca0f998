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
        assertEquals("4c5e7081480cdded", digest("--seeds", "32"));
    }

    @Test
    void behaviourWithWatchersIsUnchanged() throws InterruptedException {
        assertEquals("c14cbfeb2508740e", digest("--seeds", "10", "--watch"));
    }

    @Test
    void behaviourWithTransactionsIsUnchanged() throws InterruptedException {
        assertEquals("e92194fa3cb6e37b", digest("--seeds", "5", "--transactions"));
    }
}
