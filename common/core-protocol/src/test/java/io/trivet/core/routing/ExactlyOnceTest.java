package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.ATTEMPT_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.DECLINED;
import static io.trivet.core.routing.GatewayFixture.FAILOVER_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.GET;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.assertEndsWith;
import static io.trivet.core.routing.GatewayFixture.assertPending;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.vertx.core.Future;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which attempts are flagged as possible duplicates, and which replies reach the client. */
class ExactlyOnceTest {
    private final GatewayFixture fixture = new GatewayFixture();

    @Test
    void theFirstAttemptGoesUnflaggedToThePreferredLeader() {
        fixture.gateway.submit(PUT);
        fixture.last().assertIs(0, false, false);
    }

    @Test
    void flagsARetryAfterATimeout() {
        fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.last().assertIs(1, true, true);
        assertEquals(fixture.send(0).id(), fixture.send(1).id());
    }

    @ParameterizedTest
    @EnumSource(
            value = OperationOutcome.Reason.class,
            names = {"NOT_LEADER", "STALE_MAP", "OVERLOADED", "DEADLINE_EXCEEDED"})
    void doesNotFlagARetryAfterARejection(OperationOutcome.Reason reason) {
        fixture.gateway.submit(PUT);
        fixture.last().reject(reason);
        fixture.advance(GatewaySettings.DEFAULTS.mapFetchTimeoutMillis());
        assertFalse(fixture.send(1).message().mayBeDuplicate());
    }

    @Test
    void stopsFlaggingOnceAllEarlierAttemptsWereRejected() {
        fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(0).notLeader(1);
        fixture.send(1).notLeader(2);
        fixture.last().assertIs(2, false, false);
    }

    @Test
    void aFailedAttemptStaysOpen() {
        fixture.gateway.submit(PUT);
        fixture.last().fail(new IllegalStateException("connection lost"));
        fixture.last().assertIs(1, true, true);
    }

    @Test
    void doesNotFlagARetryIfNothingWasSent() {
        fixture.gateway.submit(PUT);
        fixture.last().fail(new WorkerClient.NeverSentException("no connection"));
        fixture.last().assertIs(1, false, true);
    }

    @Test
    void anAttemptWithAnUnknownOutcomeStaysOpen() {
        fixture.gateway.submit(PUT);
        fixture.last().answer(new OperationOutcome.Unknown());
        fixture.last().assertIs(0, true, false);
    }

    @Test
    void returnsTheDeclineOfTheOnlyAttempt() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.last().done(DECLINED);
        assertEndsWith(DECLINED, result);
    }

    @Test
    void holdsBackAnUnflaggedDeclineWhileARetryIsOpen() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(0).done(DECLINED);
        assertPending(result);
        fixture.send(1).done(CREATED);
        assertEndsWith(CREATED, result);
    }

    @Test
    void flagsRetriesAfterAHeldBackDecline() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(0).done(DECLINED);
        fixture.send(1).notLeader(2);
        fixture.last().assertIs(2, true, false);
        assertPending(result);
        fixture.last().done(DECLINED);
        assertEndsWith(DECLINED, result);
    }

    @Test
    void returnsTheDeclineOfAFlaggedAttempt() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(1).done(DECLINED);
        assertEndsWith(DECLINED, result);
    }

    @Test
    void returnsADeclineIfTheOtherAttemptWasRejected() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(1).reject(OperationOutcome.Reason.OVERLOADED);
        fixture.send(0).done(DECLINED);
        assertEndsWith(DECLINED, result);
    }

    @Test
    void returnsTheSuccessOfAnyAttempt() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT + FAILOVER_TIMEOUT);
        fixture.assertSends(3);
        fixture.send(0).done(CREATED);
        assertEndsWith(CREATED, result);
        assertEquals(0, ((GatewayResult.Served) result.result()).worker());
        assertEquals(0, fixture.scheduler.timers());
    }

    @Test
    void anyAttemptCanAnswerARead() {
        Future<GatewayResult> result = fixture.gateway.submit(GET);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.send(0).answer(new OperationOutcome.Found(Optional.empty()));
        assertInstanceOf(GatewayResult.Found.class, result.result());
    }

    @Test
    void everyAttemptCarriesTheOldestPendingId() {
        fixture.gateway.submit(PUT);
        fixture.gateway.submit(PUT);
        assertEquals(fixture.send(0).id(), fixture.send(1).message().operation().answeredBelow());
        fixture.send(0).done(CREATED);
        fixture.gateway.submit(PUT);
        assertEquals(fixture.send(1).id(), fixture.send(2).message().operation().answeredBelow());
    }
}
