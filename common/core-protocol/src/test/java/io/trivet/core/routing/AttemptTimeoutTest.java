package io.trivet.core.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AttemptTimeoutTest {
    private final GatewayFixture fixture = new GatewayFixture();
    private final AttemptTimeout timeout =
            new AttemptTimeout(new GatewaySettings.Attempts(50, 200, 3, 150), fixture.scheduler);

    private void record(int times, long latency) {
        for (int i = 0; i < times; i++) {
            timeout.record(latency);
        }
    }

    @Test
    void startsAtTheMaximum() {
        assertEquals(200, timeout.millis(false));
        assertEquals(350, timeout.millis(true));
    }

    @Test
    void isAMultipleOfThe99thPercentile() {
        record(990, 10);
        record(10, 30);
        record(600, 10);
        assertEquals(50, timeout.millis(false));
        record(256, 30);
        assertEquals(90, timeout.millis(false));
    }

    @Test
    void aRareSlowAnswerDoesNotCount() {
        record(254, 20);
        record(2, 5_000);
        assertEquals(60, timeout.millis(false));
        record(16, 5_000);
        assertEquals(200, timeout.millis(false));
    }

    @Test
    void exceedsTheMaximumIfMostResponsesAreSlow() {
        record(256, 300);
        assertEquals(900, timeout.millis(false));
        record(256, 10_000);
        assertEquals(2_000, timeout.millis(false));
        record(256, 10);
        assertEquals(50, timeout.millis(false));
    }

    @Test
    void forgetsThatAnIdleClusterWasSlowAtItsStart() {
        record(256, 300);

        fixture.scheduler.advance(4_000);

        assertEquals(200, timeout.millis(false));
    }

    @Test
    void countsResponsesButNotFailovers() {
        Gateway gateway = new Gateway(1, GatewaySettings.DEFAULTS, fixture.scheduler, new Random(1)::nextLong, fixture);
        recordResponses(gateway, true);
        assertEquals(GatewayFixture.ATTEMPT_TIMEOUT, gateway.attemptTimeout.millis(false));
        recordResponses(gateway, false);
        assertEquals(50, gateway.attemptTimeout.millis(false));
    }

    @Test
    void countsTimeouts() {
        Gateway gateway = new Gateway(1, GatewaySettings.DEFAULTS, fixture.scheduler, new Random(1)::nextLong, fixture);
        RetrySafety.Attempt attempt =
                new RetrySafety.Attempt(new LeaderRouter.Route(0, false), false, 0, 1, fixture.scheduler.nowMillis());
        fixture.advance(GatewayFixture.ATTEMPT_TIMEOUT);
        IntStream.range(0, 32).forEach(i -> gateway.recordLatency(attempt));
        assertEquals(3 * GatewayFixture.ATTEMPT_TIMEOUT, gateway.attemptTimeout.millis(false));
    }

    private void recordResponses(Gateway gateway, boolean failover) {
        for (int i = 0; i < 100; i++) {
            RetrySafety.Attempt attempt = new RetrySafety.Attempt(
                    new LeaderRouter.Route(0, failover), false, 0, 1, fixture.scheduler.nowMillis());
            gateway.onResponse(attempt, new OperationResponse(new OperationOutcome.Done(GatewayFixture.CREATED), 0));
        }
    }
}
