package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.ATTEMPT_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.GET;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.assertNotApplied;
import static io.trivet.core.routing.GatewayFixture.assertPending;
import static io.trivet.core.routing.GatewayFixture.assertUnknown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.transaction.TransactionDriver;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.core.transaction.TransactionRequest.StoredLimit;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests deadlines, overload and operations that get no response. */
class GatewayDeadlineTest {
    private final GatewayFixture fixture = new GatewayFixture();

    @Test
    void aWriteWithAnOpenAttemptIsUnknown() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(TIMEOUT - 1);
        assertPending(result);
        fixture.advance(1);
        assertUnknown(result);
        assertEquals(0, fixture.scheduler.timers());
    }

    /** Seed 274791 with transactions found this fault. */
    @Test
    void anOperationWithAShortTimeoutStillFailsOver() {
        fixture.gateway.submit(GET.withTimeoutMillis(ATTEMPT_TIMEOUT));
        fixture.advance(ATTEMPT_TIMEOUT / 2);
        fixture.last().assertIs(1, true, true);
    }

    @Test
    void aTransactionThatTimesOutStillHasTimeForItsAbort() {
        List<Item> puts = List.of(new Item(Bytes.utf8("a"), PUT.action()), new Item(Bytes.utf8("b"), PUT.action()));
        Future<TransactionOutcome> result = TransactionDriver.run(
                fixture.gateway,
                new TransactionRequest(
                        List.of(), puts, 0, StoredLimit.NONE, 0, 100, Optional.empty(), RequestTimeline.NONE, ""));
        RowStamp intent = CREATED.etag();
        fixture.last()
                .answer(new Observed(0, Observed.NO_FAILURE, 0, Optional.empty(), intent, Optional.of(CREATED), 0));

        fixture.advance(100);

        assertTrue(result.isComplete());
        OperationRequest abort = fixture.last().message();
        assertEquals(TransactionStep.Decide.abort(intent), abort.operation().action());
        assertTrue(abort.deadlineMillis() > fixture.scheduler.nowMillis() + ATTEMPT_TIMEOUT);
    }

    @Test
    void aReadIsNeverUnknown() {
        Future<GatewayResult> result = fixture.gateway.submit(GET);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.last().answer(new OperationOutcome.Unknown());
        fixture.advance(TIMEOUT);
        assertNotApplied(GatewayResult.Reason.DEADLINE, result);
    }

    @Test
    void aWriteWithoutOpenAttemptsIsNotApplied() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT.withTimeoutMillis(100));
        fixture.last().reject(OperationOutcome.Reason.DEADLINE_EXCEEDED);
        fixture.advance(50);
        fixture.last().reject(OperationOutcome.Reason.DEADLINE_EXCEEDED);
        while (!result.isComplete()) {
            fixture.advance(1);
            fixture.last().answer().tryFail(new WorkerClient.NeverSentException("gone"));
        }
        assertNotApplied(GatewayResult.Reason.DEADLINE, result);
    }

    @Test
    void overloadedWorkersAreAskedAgainAfterPausesUntilTheDeadline() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        int answered = 0;
        while (!result.isComplete()) {
            for (; answered < fixture.sends.size(); answered++) {
                fixture.send(answered).reject(OperationOutcome.Reason.OVERLOADED);
            }
            fixture.advance(1);
        }
        assertNotApplied(GatewayResult.Reason.OVERLOADED, result);
        assertTrue(fixture.sends.size() > 20 && fixture.sends.size() < 110, "sends: " + fixture.sends.size());
    }

    @Test
    void aRetryAfterOverloadCanSucceed() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.last().reject(OperationOutcome.Reason.OVERLOADED);
        fixture.assertSends(1);
        fixture.advance(GatewaySettings.Pauses.DEFAULTS.minMillis());
        fixture.last().assertIs(0, false, false);
        fixture.last().done(CREATED);
        GatewayFixture.assertEndsWith(CREATED, result);
    }

    @Test
    void theClientsTimeoutIsTheDeadlineThatWorkersSee() {
        fixture.gateway.submit(PUT.withTimeoutMillis(300));
        assertEquals(
                fixture.scheduler.nowMillis() + 300, fixture.last().message().deadlineMillis());
    }

    @Test
    void rejectsOperationsAboveTheInFlightLimit() {
        GatewayFixture small = new GatewayFixture(GatewaySettings.DEFAULTS.withMaxInFlight(1));
        small.gateway.updateMap(GatewayFixture.MAP);
        Future<GatewayResult> first = small.gateway.submit(PUT);
        assertNotApplied(GatewayResult.Reason.OVERLOADED, small.gateway.submit(PUT));
        small.assertSends(1);
        small.last().done(CREATED);
        assertTrue(first.isComplete());
        assertPending(small.gateway.submit(PUT));
    }

    @Test
    void noIdIsSentAgainLaterThanHalfTheHorizon() {
        long half = GatewaySettings.Ids.DEFAULTS.retryWindowMillis();
        Future<GatewayResult> result = fixture.gateway.submit(PUT.withTimeoutMillis(2 * half));
        fixture.advance(half + ATTEMPT_TIMEOUT);
        int sends = fixture.sends.size();
        assertTrue(fixture.last().at() <= fixture.send(0).at() + half);
        fixture.advance(half - ATTEMPT_TIMEOUT);
        fixture.assertSends(sends);
        assertUnknown(result);
    }

    @Test
    void anAnswerAfterTheEndChangesNothing() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(TIMEOUT);
        fixture.sends.forEach(send -> send.done(CREATED));
        assertUnknown(result);
        assertEquals(0, fixture.inFlight());
        assertEquals(0, fixture.scheduler.timers());
    }

    @Test
    void nothingIsSentAfterTheDeadlineByAProcessThatWasFrozen() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.scheduler.freeze(2 * TIMEOUT);
        fixture.assertSends(1);
        assertUnknown(result);
    }
}
