package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.OperationId;
import org.junit.jupiter.api.Test;

final class ProbeClientTest {
    private static final long BEGIN = 1_000;
    private static final long MINUTE = 60_000;

    private final ProbeClient.ExpectedValues expected = new ProbeClient.ExpectedValues();

    @Test
    void expectsWhatWasAcknowledgedUntilTheKeyMayHaveExpired() {
        assertEquals(0, expected.minimum("a", BEGIN));
        expected.acknowledged("a", 7, BEGIN);
        assertEquals(7, expected.minimum("a", BEGIN + 8 * MINUTE));
        assertEquals(0, expected.minimum("b", BEGIN));
        assertEquals(0, expected.minimum("a", BEGIN + 10 * MINUTE));
    }

    @Test
    void leavesAKeyUnwrittenWhileAFailedWriteMayTakeEffect() {
        expected.acknowledged("a", 7, BEGIN);
        expected.failed("a", BEGIN);
        assertFalse(expected.mayBeWritten("a", BEGIN + MINUTE / 2));
        assertTrue(expected.mayBeWritten("b", BEGIN));
        assertEquals(7, expected.minimum("a", BEGIN + MINUTE / 2), "the acknowledged value is still expected");
        assertTrue(expected.mayBeWritten("a", BEGIN + MINUTE));
    }

    @Test
    void followsTheTimeThatAKeyHasReported() {
        OperationId current = OperationId.of(BEGIN, 1, 2);
        expected.noteNewestId("a", new ProbeHttpClient.Reply(false, "{\"newest_time_ms\":5000}"));
        assertEquals(5_001, expected.idFor("a", current).timeMillis());
        assertEquals(5_002, expected.idFor("a", current).timeMillis());
        assertEquals(current, expected.idFor("b", current));
    }
}
