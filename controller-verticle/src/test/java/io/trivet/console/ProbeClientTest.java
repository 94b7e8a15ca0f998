package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ProbeClientTest {
    private static final long BEGIN = 1_000;
    private static final long MINUTE = 60_000;

    private final ProbeClient.ExpectedValues ledger = new ProbeClient.ExpectedValues();

    @Test
    void expectsWhatWasAcknowledgedUntilTheKeyMayHaveExpired() {
        assertEquals(0, ledger.minimum("a", BEGIN));
        ledger.acknowledged("a", 7, BEGIN);
        assertEquals(7, ledger.minimum("a", BEGIN + 8 * MINUTE));
        assertEquals(0, ledger.minimum("b", BEGIN));
        assertEquals(0, ledger.minimum("a", BEGIN + 10 * MINUTE));
    }

    @Test
    void leavesAKeyUnwrittenWhileAFailedWriteMayTakeEffect() {
        ledger.acknowledged("a", 7, BEGIN);
        ledger.failed("a", BEGIN);
        assertFalse(ledger.mayBeWritten("a", BEGIN + MINUTE / 2));
        assertTrue(ledger.mayBeWritten("b", BEGIN));
        assertEquals(7, ledger.minimum("a", BEGIN + MINUTE / 2), "that one is not lost for it");
        assertTrue(ledger.mayBeWritten("a", BEGIN + MINUTE));
    }
}
