package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.trivet.transport.rpc.RpcMetrics.Count;
import org.junit.jupiter.api.Test;

class DelayEstimatorTest {
    private static final String PEER = "trivet.w1.s1.lane0";
    private static final long CLOCKS_APART = 5_000_000;

    private final DelayEstimator lateness = new DelayEstimator(3);

    @Test
    void whatExceedsTheSmallestDifferenceIsLate() {
        assertEquals(0, of(PEER, 1_000, 1_005));
        assertEquals(0, of(PEER, 1_010, 1_012));
        assertEquals(7, of(PEER, 1_020, 1_029));
    }

    @Test
    void eachPeerHasAClockOfItsOwn() {
        of(PEER, 1_000, 1_005);

        assertEquals(0, of("trivet.w2.s1.lane0", 900, 1_005));
        assertEquals(0, of(PEER, 1_010, 1_015));
    }

    /** A clock that was set back for good, by a machine that was suspended for instance, is not late for ever. */
    @Test
    void theSmallestDifferenceIsForgottenWithinAboutTenSeconds() {
        of(PEER, 1_000, 1_001);
        long late = 0;
        for (long now = 2_000; now < 13_000; now += 500) {
            late = of(PEER, now - 3_000, now);
        }
        assertEquals(0, late);
    }

    /** The parcels of ten minutes lie in the socket's buffer when a process thaws, and all of them are late. */
    @Test
    void aLongFreezeForgetsNothing() {
        of(PEER, 1_000, 1_001);
        long thaw = 600_000;
        for (long sentAt = 2_000; sentAt < thaw; sentAt += 1_000) {
            assertEquals(thaw - sentAt - 1, of(PEER, sentAt, thaw));
        }
        assertEquals(0, of(PEER, thaw, thaw + 1));
    }

    @Test
    void peersAreForgottenWhenThereAreTooMany() {
        of(PEER, 1_000, 1_001);
        for (int i = 2; i < 5; i++) {
            of("trivet.w" + i + ".s1.lane0", 1_000, 1_001);
        }
        assertEquals(0, of(PEER, 1_000, 9_000));
    }

    @Test
    void whateverItIsToldItIsNeverNegative() {
        long[] extremes = {Long.MIN_VALUE, -1, 0, 1, Long.MAX_VALUE};
        for (long sentAt : extremes) {
            assertTrue(lateness.estimateMillis(PEER, sentAt, 1_000) >= 0);
        }
    }

    @Test
    void aThawedDeskDropsWhatIsTooLateButNotALeadersQuestions() {
        RpcTestNetwork network = new RpcTestNetwork(1);
        ManualHandler patient = new ManualHandler();
        RpcTestEndpoint frozen = network.addNode("w2").openEndpoint("lane0", patient);
        RpcTestEndpoint gateway = network.addNode("w1").openEndpoint("desk", RpcFixtures::respondAtOnce);
        gateway.send(frozen, RpcFixtures.put(gateway.time.nowMillis() + 300));
        network.advance(10);

        frozen.time.pause(network.time.now() + 60_000);
        gateway.send(frozen, RpcFixtures.put(gateway.time.nowMillis() + 5_000));
        gateway.send(frozen, RpcFixtures.confirm());
        network.advance(58_000);
        gateway.send(frozen, RpcFixtures.put(gateway.time.nowMillis() + 5_000));
        network.advance(3_000);

        assertEquals(3, patient.requests.size());
        assertEquals(RpcFixtures.confirm(), patient.requests.get(1));
        RpcRequest.Execute recent = (RpcRequest.Execute) patient.requests.get(2);
        assertTrue(recent.request().deadlineMillis() <= frozen.time.nowMillis() + 2_001, "what it waited for is gone");
        assertEquals(1, frozen.count(Count.LATE));
    }

    private long of(String address, long sentAt, long arrivedAt) {
        return lateness.estimateMillis(address, sentAt + CLOCKS_APART, arrivedAt);
    }
}
