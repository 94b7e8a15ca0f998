package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.rpc.RpcFixtures.ManualHandler;
import io.trivet.transport.rpc.RpcMetrics.Count;
import org.junit.jupiter.api.Test;

class DelayEstimatorTest {
    private static final String SENDER = "trivet.w1.s1.lane0";
    private static final long CLOCKS_APART = 5_000_000;

    private final DelayEstimator estimator = new DelayEstimator(3);

    @Test
    void delayIsTheExcessOverTheBaseline() {
        assertEquals(0, delay(SENDER, 1_000, 1_005));
        assertEquals(0, delay(SENDER, 1_010, 1_012));
        assertEquals(7, delay(SENDER, 1_020, 1_029));
    }

    @Test
    void eachSenderHasItsOwnBaseline() {
        delay(SENDER, 1_000, 1_005);

        assertEquals(0, delay("trivet.w2.s1.lane0", 900, 1_005));
        assertEquals(0, delay(SENDER, 1_010, 1_015));
    }

    /** A clock can fall behind permanently, for example after a suspend. That must not count as delay forever. */
    @Test
    void theBaselineExpiresWithinAboutTenSeconds() {
        delay(SENDER, 1_000, 1_001);
        long late = 0;
        for (long now = 2_000; now < 13_000; now += 500) {
            late = delay(SENDER, now - 3_000, now);
        }
        assertEquals(0, late);
    }

    /** When a node resumes, ten minutes of batches wait in its socket buffer. All of them are late. */
    @Test
    void theBaselineSurvivesALongFreeze() {
        delay(SENDER, 1_000, 1_001);
        long thaw = 600_000;
        for (long sentAt = 2_000; sentAt < thaw; sentAt += 1_000) {
            assertEquals(thaw - sentAt - 1, delay(SENDER, sentAt, thaw));
        }
        assertEquals(0, delay(SENDER, thaw, thaw + 1));
    }

    @Test
    void evictsSendersAboveTheLimit() {
        delay(SENDER, 1_000, 1_001);
        for (int i = 2; i < 5; i++) {
            delay("trivet.w" + i + ".s1.lane0", 1_000, 1_001);
        }
        assertEquals(0, delay(SENDER, 1_000, 9_000));
    }

    @Test
    void theDelayIsNeverNegative() {
        long[] extremes = {Long.MIN_VALUE, -1, 0, 1, Long.MAX_VALUE};
        for (long sentAt : extremes) {
            assertTrue(estimator.estimateMillis(SENDER, sentAt, 1_000) >= 0);
        }
    }

    @Test
    void aResumedEndpointDropsExpiredOperationsButNotReplicaRequests() {
        RpcTestNetwork network = new RpcTestNetwork(1);
        ManualHandler handler = new ManualHandler();
        RpcTestEndpoint frozen = network.addNode("w2").openEndpoint("lane0", handler);
        RpcTestEndpoint gateway = network.addNode("w1").openEndpoint("main", RpcFixtures::respondAtOnce);
        gateway.send(frozen, RpcFixtures.put(gateway.time.nowMillis() + 300));
        network.advance(10);

        frozen.time.pause(network.time.now() + 60_000);
        gateway.send(frozen, RpcFixtures.put(gateway.time.nowMillis() + 5_000));
        gateway.send(frozen, RpcFixtures.confirm());
        network.advance(58_000);
        gateway.send(frozen, RpcFixtures.put(gateway.time.nowMillis() + 5_000));
        network.advance(3_000);

        assertEquals(3, handler.requests.size());
        assertEquals(RpcFixtures.confirm(), handler.requests.get(1));
        RpcRequest.Execute recent = (RpcRequest.Execute) handler.requests.get(2);
        assertTrue(recent.request().deadlineMillis() <= frozen.time.nowMillis() + 2_001, "the delay is deducted");
        assertEquals(1, frozen.count(Count.REQUESTS_EXPIRED));
    }

    private long delay(String address, long sentAt, long arrivedAt) {
        return estimator.estimateMillis(address, sentAt + CLOCKS_APART, arrivedAt);
    }
}
