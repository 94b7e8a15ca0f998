package io.trivet.client.impl.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ResponseTimesTest {

    @Test
    void aLateProbeRaisesThePatienceUnlessTheNodeWasFrozen() {
        ResponseTimes times = new ResponseTimes();
        long usual = times.patienceMillis();

        times.recordProbe(usual);
        times.recordProbe(4_000);
        assertEquals(usual, times.patienceMillis());

        times.recordProbe(1_500);
        assertTrue(times.patienceMillis() > usual);
    }
}
