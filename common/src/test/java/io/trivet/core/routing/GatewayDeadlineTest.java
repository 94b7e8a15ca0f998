package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.GET;
import static io.trivet.core.routing.GatewayFixture.LONGEST_ATTEMPT;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.assertNothingHappened;
import static io.trivet.core.routing.GatewayFixture.assertPending;
import static io.trivet.core.routing.GatewayFixture.assertUnknown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** How operations end that nobody answers, and what bounds them. */
class GatewayDeadlineTest {
    private final GatewayFixture stage = new GatewayFixture();

    @Test
    void aWriteThatMayHaveBeenTakenIsUnknown() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.pass(TIMEOUT - 1);
        assertPending(end);
        stage.pass(1);
        assertUnknown(end);
        assertEquals(0, stage.timing.timers());
    }

    @Test
    void aReadIsNeverUnknown() {
        Future<OperationResult> end = stage.gateway.submit(GET);
        stage.pass(LONGEST_ATTEMPT);
        stage.last().answer(new OperationOutcome.Unknown());
        stage.pass(TIMEOUT);
        assertNothingHappened(OperationResult.Reason.DEADLINE, end);
    }

    @Test
    void aWriteOfWhichEverySendWasNotTakenDidNotHappen() {
        Future<OperationResult> end = stage.gateway.submit(PUT.withTimeoutMillis(100));
        stage.last().notTaken(OperationOutcome.Reason.DEADLINE_EXCEEDED);
        stage.pass(50);
        stage.last().notTaken(OperationOutcome.Reason.DEADLINE_EXCEEDED);
        while (!end.isComplete()) {
            stage.pass(1);
            stage.last().answer().tryFail(new WorkerClient.NeverSentException("gone"));
        }
        assertNothingHappened(OperationResult.Reason.DEADLINE, end);
    }

    @Test
    void overloadedWorkersAreAskedAgainAfterPausesUntilTheDeadline() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        int answered = 0;
        while (!end.isComplete()) {
            for (; answered < stage.sends.size(); answered++) {
                stage.send(answered).notTaken(OperationOutcome.Reason.OVERLOADED);
            }
            stage.pass(1);
        }
        assertNothingHappened(OperationResult.Reason.OVERLOADED, end);
        assertTrue(stage.sends.size() > 20 && stage.sends.size() < 110, "sends: " + stage.sends.size());
    }

    @Test
    void overloadedOnceIsForgivenWhenARetrySucceeds() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.last().notTaken(OperationOutcome.Reason.OVERLOADED);
        stage.assertSends(1);
        stage.pass(GatewaySettings.Pauses.DEFAULTS.minMillis());
        stage.last().assertIs(0, false, false);
        stage.last().done(CREATED);
        GatewayFixture.assertEndsWith(CREATED, end);
    }

    @Test
    void theClientsTimeoutIsTheDeadlineThatWorkersSee() {
        stage.gateway.submit(PUT.withTimeoutMillis(300));
        assertEquals(stage.timing.nowMillis() + 300, stage.last().message().deadlineMillis());
    }

    @Test
    void whatIsOneTooManyIsRefusedAtOnce() {
        GatewayFixture small = new GatewayFixture(GatewaySettings.DEFAULTS.withMaxInFlight(1));
        small.gateway.updateMap(GatewayFixture.MAP);
        Future<OperationResult> first = small.gateway.submit(PUT);
        assertNothingHappened(OperationResult.Reason.OVERLOADED, small.gateway.submit(PUT));
        small.assertSends(1);
        small.last().done(CREATED);
        assertTrue(first.isComplete());
        assertPending(small.gateway.submit(PUT));
    }

    @Test
    void noIdIsSentAgainLaterThanHalfTheHorizon() {
        long half = GatewaySettings.Ids.DEFAULTS.retryWindowMillis();
        Future<OperationResult> end = stage.gateway.submit(PUT.withTimeoutMillis(2 * half));
        stage.pass(half + LONGEST_ATTEMPT);
        int sends = stage.sends.size();
        assertTrue(stage.last().at() <= stage.send(0).at() + half);
        stage.pass(half - LONGEST_ATTEMPT);
        stage.assertSends(sends);
        assertUnknown(end);
    }

    @Test
    void anAnswerAfterTheEndChangesNothing() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.pass(TIMEOUT);
        stage.sends.forEach(send -> send.done(CREATED));
        assertUnknown(end);
        assertEquals(0, stage.gateway.inFlight());
        assertEquals(0, stage.timing.timers());
    }

    @Test
    void nothingIsSentAfterTheDeadlineByAProcessThatWasFrozen() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        stage.timing.freeze(2 * TIMEOUT);
        stage.assertSends(1);
        assertUnknown(end);
    }
}
