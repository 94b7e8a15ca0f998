package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.FAILOVER_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.PUT;

import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a redirect loop in which workers 0 and 1 name each other as leader. */
class RedirectLoopTest {
    private static final GatewaySettings.Pauses PAUSES = GatewaySettings.Pauses.DEFAULTS;

    private final GatewayFixture fixture = new GatewayFixture();

    @BeforeEach
    void enterLoop() {
        fixture.gateway.submit(PUT);
        for (int i = 0; i <= PAUSES.immediateRetries(); i++) {
            fixture.last().notLeader(fixture.last().worker() == 0 ? 1 : 0);
        }
    }

    @Test
    void pausesAndThenAsksForAFailover() {
        fixture.assertSends(PAUSES.immediateRetries() + 1);
        fixture.advance(PAUSES.minMillis());
        fixture.last().assertIs(1, false, true);
    }

    @Test
    void aRejectionWithoutAHintLeadsToTheNextVoter() {
        fixture.advance(PAUSES.minMillis());
        fixture.last().notLeader(Rejected.NO_HINT);
        fixture.advance(PAUSES.maxMillis());
        fixture.last().assertIs(2, false, true);
    }

    @Test
    void aTimeoutResetsTheBackoff() {
        fixture.advance(PAUSES.minMillis() + FAILOVER_TIMEOUT);
        fixture.last().notLeader(1);
        fixture.last().assertIs(1, true, false);
    }
}
