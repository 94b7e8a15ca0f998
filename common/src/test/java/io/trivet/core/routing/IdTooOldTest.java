package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.LONGEST_ATTEMPT;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.assertEndsWith;
import static io.trivet.core.routing.GatewayFixture.assertNothingHappened;
import static io.trivet.core.routing.GatewayFixture.assertPending;
import static io.trivet.core.routing.GatewayFixture.assertUnknown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.data.OperationId;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Ids that a worker does not take. */
class IdTooOldTest {
    private final GatewayFixture stage = new GatewayFixture();
    private final OperationId newest = OperationId.of(stage.timing.wallClockMillis() + 5_000, 0, 0);

    @Test
    void anOperationThatWasNeverTakenGetsANewIdAboveTheOneNamed() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.last().notLeader(1);
        stage.last().tooOld(newest);
        stage.last().assertIs(1, false, false);
        assertTrue(stage.last().id().isAbove(newest));
        stage.last().done(CREATED);
        assertEquals(stage.last().id(), end.result().id());
    }

    @Test
    void laterOperationsAreNotBehindTheIdNamed() {
        stage.gateway.submit(PUT);
        stage.last().tooOld(newest);
        stage.gateway.submit(PUT);
        assertTrue(stage.last().id().isAbove(newest));
    }

    @Test
    void withAnotherSendOpenTheOutcomeIsUnknownAfterOneMoreAttemptTime() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.pass(LONGEST_ATTEMPT);
        stage.send(1).tooOld(newest);
        assertPending(end);
        stage.pass(LONGEST_ATTEMPT);
        assertUnknown(end);
        stage.assertSends(2);
    }

    @Test
    void meanwhileTheOtherSendMayStillBeAnswered() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.pass(LONGEST_ATTEMPT);
        stage.send(1).tooOld(newest);
        stage.send(0).done(CREATED);
        assertEndsWith(CREATED, end);
    }

    @Test
    void whenTheOtherSendTurnsOutNotTakenTheOperationGetsANewId() {
        stage.gateway.submit(PUT);
        stage.pass(LONGEST_ATTEMPT);
        stage.send(1).tooOld(newest);
        stage.send(0).tooOld(newest);
        stage.pass(LONGEST_ATTEMPT);
        stage.assertSends(3);
        assertTrue(stage.last().id().isAbove(newest));
        stage.last().assertIs(1, false, false);
    }

    @Test
    void afterAnUnknownOutcomeTheIdIsKeptAndTheOutcomeIsUnknown() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.last().answer(new OperationOutcome.Unknown());
        stage.last().tooOld(newest);
        assertUnknown(end);
    }

    @Test
    void aClientsIdIsNeverReplacedAndNothingWasDoneUnderIt() {
        Future<OperationResult> end =
                stage.gateway.submit(PUT.withId(OperationId.of(stage.timing.wallClockMillis(), 1, 2)));
        stage.last().tooOld(newest);
        assertNothingHappened(OperationResult.Reason.ID_TOO_OLD, end);
        stage.assertSends(1);
    }

    @Test
    void newIdsInCirclesArePaced() {
        stage.gateway.submit(PUT);
        for (int i = 0; i <= GatewaySettings.Pauses.DEFAULTS.immediateRetries(); i++) {
            stage.last().tooOld(stage.last().id());
        }
        stage.assertSends(GatewaySettings.Pauses.DEFAULTS.immediateRetries() + 1);
        stage.pass(GatewaySettings.Pauses.DEFAULTS.minMillis());
        stage.assertSends(GatewaySettings.Pauses.DEFAULTS.immediateRetries() + 2);
    }

    @Test
    void anIdFromTheFutureEndsTheOperation() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.last().notTaken(OperationOutcome.Reason.ID_IN_FUTURE);
        assertNothingHappened(OperationResult.Reason.ID_FROM_THE_FUTURE, end);
    }

    @Test
    void anIdFromTheFutureIsUnknownWhileAnotherSendIsOpen() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.pass(LONGEST_ATTEMPT);
        stage.last().notTaken(OperationOutcome.Reason.ID_IN_FUTURE);
        assertUnknown(end);
    }

    @Test
    void aReadMayAlwaysTakeANewId() {
        stage.gateway.submit(GatewayFixture.GET);
        stage.pass(LONGEST_ATTEMPT);
        stage.last().tooOld(newest);
        stage.last().assertIs(1, false, false);
        assertTrue(stage.last().id().isAbove(newest));
    }
}
