package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.DECLINED;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.assertEndsWith;
import static io.trivet.core.routing.GatewayFixture.assertNotApplied;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.routing.GatewayResult.Reason;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClientIdTest {
    private static final GatewaySettings.Ids IDS = GatewaySettings.Ids.DEFAULTS;
    private static final long YEAR = 365 * 86_400_000L;
    private static final Bytes OTHER_KEY = Bytes.utf8("other");

    private final GatewayFixture fixture = new GatewayFixture();

    private Future<GatewayResult> submitMadeAt(long offset) {
        return fixture.gateway.submit(PUT.withId(OperationId.of(fixture.scheduler.wallClockMillis() + offset, 3, 4)));
    }

    @Test
    void flagsEvenTheFirstAttempt() {
        Future<GatewayResult> result = submitMadeAt(0);
        fixture.last().assertIs(0, true, false);
        fixture.last().done(DECLINED);
        assertEndsWith(DECLINED, result);
    }

    @Test
    void rejectsOtherUuidVersions() {
        OperationId version4 = OperationId.of(UUID.fromString("8c1d6b1e-5c0f-4c5e-9d43-0d2c52f8a001"));
        assertNotApplied(Reason.ID_NOT_VERSION_7, fixture.gateway.submit(PUT.withId(version4)));
        fixture.assertSends(0);
    }

    @Test
    void rejectsAnIdTooFarAhead() {
        assertRejectedAfterProbe(submitMadeAt(IDS.maxClientLeadMillis() + 1));
        submitMadeAt(IDS.maxClientLeadMillis());
        assertEquals(IDS.maxClientLeadMillis(), leadOfLastId());
    }

    private long leadOfLastId() {
        return fixture.last().id().timeMillis() - fixture.scheduler.wallClockMillis();
    }

    private void answerProbe(long offset) {
        assertEquals(OperationId.NONE, fixture.last().id());
        fixture.last().tooOld(OperationId.of(fixture.scheduler.wallClockMillis() + offset, 0, 0));
    }

    private void assertRejectedAfterProbe(Future<GatewayResult> result) {
        answerProbe(0);
        assertNotApplied(Reason.ID_FROM_THE_FUTURE, result);
    }

    @Test
    void aClientMayFollowAWrongYearThatAnotherGatewayHasReported() {
        Future<GatewayResult> result = submitMadeAt(YEAR + 1);
        answerProbe(YEAR);
        assertEquals(YEAR + 1, leadOfLastId());
        fixture.last().done(CREATED);
        assertEndsWith(CREATED, result);
    }

    @Test
    void anUnansweredProbeLeavesNoDoubt() {
        Future<GatewayResult> result = submitMadeAt(YEAR);
        fixture.advance(GatewayFixture.TIMEOUT);
        assertNotApplied(Reason.DEADLINE, result);
    }

    @Test
    void aGeneratedIdReturnsToTheClockIfTheLeaderFindsItAhead() {
        fixture.gateway.submit(PUT);
        answerWithNewestIdAt(YEAR);
        assertEquals(YEAR, leadOfGeneratedId(PUT.key()));
        fixture.last().reject(OperationOutcome.Reason.ID_FROM_THE_FUTURE);
        assertEquals(0, leadOfLastId());
    }

    private void answerWithNewestIdAt(long offset) {
        long newest = fixture.scheduler.wallClockMillis() + offset;
        fixture.last().answer().complete(new OperationResponse(new OperationOutcome.Done(CREATED), newest));
    }

    /** Returns how far the gateway's id for a write of this key is ahead of the wall clock. */
    private long leadOfGeneratedId(Bytes key) {
        fixture.gateway.submit(GatewayRequest.of(key, PUT.action()));
        return leadOfLastId();
    }

    @Test
    void aClientMayFollowAFastClockForTheKeyThatRejectedIt() {
        long now = fixture.scheduler.wallClockMillis();
        Future<GatewayResult> rejected = submitMadeAt(0);
        fixture.last().tooOld(OperationId.of(now + 300_000, 3, 4));
        assertEquals(Reason.ID_TOO_OLD, ((GatewayResult.NotApplied) rejected.result()).reason());

        GatewayRequest other = GatewayRequest.of(OTHER_KEY, PUT.action()).withId(OperationId.of(now + 300_001, 3, 4));
        assertRejectedAfterProbe(fixture.gateway.submit(other));
        submitMadeAt(300_001);
        assertEquals(300_001, leadOfLastId());
    }

    @Test
    void onlyTheAnchorOfATransactionLimitsTheLeadOfItsId() {
        OperationId ahead = OperationId.of(fixture.scheduler.wallClockMillis() + 300_000, 3, 4);
        assertRejectedAfterProbe(claim(Optional.empty(), ahead));
        claim(Optional.of(new Intent.Name(OTHER_KEY, RowStamp.NONE)), ahead);
        assertEquals(ahead, fixture.last().id());
    }

    private Future<GatewayResult> claim(Optional<Intent.Name> anchor, OperationId id) {
        TransactionStep step = new TransactionStep.WriteIntent(
                1, 200, anchor, Optional.of(PUT.action()), TransactionStep.Query.NOTHING);
        return fixture.gateway.submit(PUT.withAction(step).withId(id));
    }

    @Test
    void aClientCannotPushAKeyAheadWithoutLimit() {
        for (long lead = 60_000; lead <= 21 * 60_000; lead += 60_000) {
            submitMadeAt(lead);
            answerWithNewestIdAt(lead);
        }
        submitMadeAt(21 * 60_000 + 1);
        answerProbe(21 * 60_000);
        fixture.advance(2 * GatewaySettings.Pauses.DEFAULTS.minMillis());
        answerProbe(20 * 60_000);
        assertEquals(21 * 60_000 + 1 - 2 * GatewaySettings.Pauses.DEFAULTS.minMillis(), leadOfLastId());
    }

    @Test
    void anIdThatIsAheadAffectsOnlyItsOwnKey() {
        submitMadeAt(59_000);
        answerWithNewestIdAt(59_000);
        assertEquals(59_000, leadOfGeneratedId(PUT.key()));
        assertEquals(0, leadOfGeneratedId(OTHER_KEY));
    }

    /** A user can make the gateway itself create an id that is ahead, by writing without an idempotency key. */
    @Test
    void aReplacedIdAffectsOnlyItsOwnKey() {
        fixture.gateway.submit(PUT);
        fixture.last().tooOld(OperationId.of(fixture.scheduler.wallClockMillis() + 59_000, 3, 4));
        answerWithNewestIdAt(59_001);
        assertEquals(0, leadOfGeneratedId(OTHER_KEY));
    }

    @Test
    void endsImmediatelyIfTheIdExpiresBetweenAttempts() {
        Future<GatewayResult> result = submitMadeAt(-IDS.retryWindowMillis() + 1);
        fixture.advance(5);
        fixture.last().notLeader(1);
        assertNotApplied(Reason.ID_TOO_OLD, result);
    }

    @Test
    void rejectsAnIdOlderThanTheRetryWindow() {
        assertNotApplied(Reason.ID_TOO_OLD, submitMadeAt(-IDS.retryWindowMillis() - 1));
        fixture.assertSends(0);
        submitMadeAt(-IDS.retryWindowMillis());
        fixture.assertSends(1);
    }

    @Test
    void theAgeOfAnIdShortensItsRetryWindow() {
        Future<GatewayResult> result = submitMadeAt(-IDS.retryWindowMillis() + 1);
        fixture.advance(GatewayFixture.TIMEOUT);
        fixture.assertSends(1);
        GatewayFixture.assertUnknown(result);
    }

    @Test
    void countsConcurrentUsesOfAnIdSeparately() {
        OperationId id = OperationId.of(fixture.scheduler.wallClockMillis(), 1, 1);
        fixture.gateway.submit(PUT.withId(id));
        fixture.gateway.submit(PUT.withId(id));
        assertEquals(2, fixture.inFlight());
        fixture.send(0).done(CREATED);
        assertEquals(1, fixture.inFlight());
        fixture.gateway.submit(PUT);
        assertEquals(id, fixture.last().message().operation().answeredBelow());
        assertTrue(fixture.last().id().isAbove(id));
    }
}
