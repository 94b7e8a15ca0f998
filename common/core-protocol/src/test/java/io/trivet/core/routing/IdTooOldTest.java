package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.ATTEMPT_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.assertEndsWith;
import static io.trivet.core.routing.GatewayFixture.assertNotApplied;
import static io.trivet.core.routing.GatewayFixture.assertPending;
import static io.trivet.core.routing.GatewayFixture.assertUnknown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.data.OperationId;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Tests ids that a worker rejects as too old or too far ahead. */
class IdTooOldTest {
    private final GatewayFixture fixture = new GatewayFixture();
    private final OperationId newest = OperationId.of(fixture.scheduler.wallClockMillis() + 5_000, 0, 0);

    @Test
    void aRejectedOperationGetsANewIdAboveTheReportedId() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.last().notLeader(1);
        fixture.last().tooOld(newest);
        fixture.last().assertIs(1, false, false);
        assertTrue(fixture.last().id().isAbove(newest));
        fixture.last().done(CREATED);
        assertEquals(fixture.last().id(), result.result().id());
    }

    @Test
    void laterIdsAreAboveTheReportedId() {
        fixture.gateway.submit(PUT);
        fixture.last().tooOld(newest);
        fixture.gateway.submit(PUT);
        assertTrue(fixture.last().id().isAbove(newest));
    }

    @Test
    void anOpenAttemptMakesTheOutcomeUnknownAfterOneMoreTimeout() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(1).tooOld(newest);
        assertPending(result);
        fixture.advance(ATTEMPT_TIMEOUT);
        assertUnknown(result);
        fixture.assertSends(2);
    }

    @Test
    void anOpenAttemptCanStillSucceed() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(1).tooOld(newest);
        fixture.send(0).done(CREATED);
        assertEndsWith(CREATED, result);
    }

    @Test
    void takesANewIdOnceTheOpenAttemptIsRejected() {
        fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(1).tooOld(newest);
        fixture.send(0).tooOld(newest);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.assertSends(3);
        assertTrue(fixture.last().id().isAbove(newest));
        fixture.last().assertIs(1, false, false);
    }

    @Test
    void afterAnUnknownOutcomeTheIdIsKeptAndTheOutcomeIsUnknown() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.last().answer(new OperationOutcome.Unknown());
        fixture.last().tooOld(newest);
        assertUnknown(result);
    }

    @Test
    void neverReplacesAClientsId() {
        Future<GatewayResult> result =
                fixture.gateway.submit(PUT.withId(OperationId.of(fixture.scheduler.wallClockMillis(), 1, 2)));
        fixture.last().tooOld(newest);
        assertNotApplied(GatewayResult.Reason.ID_TOO_OLD, result);
        fixture.assertSends(1);
    }

    @Test
    void backsOffIfNewIdsKeepBeingRejected() {
        fixture.gateway.submit(PUT);
        for (int i = 0; i <= GatewaySettings.Pauses.DEFAULTS.immediateRetries(); i++) {
            fixture.last().tooOld(fixture.last().id());
        }
        fixture.assertSends(GatewaySettings.Pauses.DEFAULTS.immediateRetries() + 1);
        fixture.advance(GatewaySettings.Pauses.DEFAULTS.minMillis());
        fixture.assertSends(GatewaySettings.Pauses.DEFAULTS.immediateRetries() + 2);
    }

    @Test
    void anIdFromTheFutureEndsTheOperation() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.last().reject(OperationOutcome.Reason.ID_FROM_THE_FUTURE);
        assertNotApplied(GatewayResult.Reason.ID_FROM_THE_FUTURE, result);
    }

    @Test
    void anIdFromTheFutureIsUnknownWhileAnotherAttemptIsOpen() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.last().reject(OperationOutcome.Reason.ID_FROM_THE_FUTURE);
        assertUnknown(result);
    }

    @Test
    void aReadMayAlwaysTakeANewId() {
        fixture.gateway.submit(GatewayFixture.GET);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.last().tooOld(newest);
        fixture.last().assertIs(1, false, false);
        assertTrue(fixture.last().id().isAbove(newest));
    }
}
