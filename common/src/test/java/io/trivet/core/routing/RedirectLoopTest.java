package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.TAKEOVER_ATTEMPT;

import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Workers 0 and 1 point at one another. */
class RedirectLoopTest {
    private static final GatewaySettings.Pauses PAUSES = GatewaySettings.Pauses.DEFAULTS;

    private final GatewayFixture stage = new GatewayFixture();

    @BeforeEach
    void sendInCircles() {
        stage.gateway.submit(PUT);
        for (int i = 0; i <= PAUSES.immediateRetries(); i++) {
            stage.last().notLeader(stage.last().worker() == 0 ? 1 : 0);
        }
    }

    @Test
    void theyAreAskedAgainAfterAPauseAndToTakeOver() {
        stage.assertSends(PAUSES.immediateRetries() + 1);
        stage.pass(PAUSES.minMillis());
        stage.last().assertIs(1, false, true);
    }

    @Test
    void aDenialWithoutAHintThenLeadsToTheNextVoter() {
        stage.pass(PAUSES.minMillis());
        stage.last().notLeader(Rejected.NO_HINT);
        stage.pass(PAUSES.maxMillis());
        stage.last().assertIs(2, false, true);
    }

    @Test
    void anAttemptTimeIsPauseEnough() {
        stage.pass(PAUSES.minMillis() + TAKEOVER_ATTEMPT);
        stage.last().notLeader(1);
        stage.last().assertIs(1, true, false);
    }
}
