package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.REFUSED;
import static io.trivet.core.routing.GatewayFixture.assertEndsWith;
import static io.trivet.core.routing.GatewayFixture.assertNothingHappened;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.OperationId;
import io.trivet.core.routing.OperationResult.Reason;
import io.vertx.core.Future;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClientIdTest {
    private static final GatewaySettings.Ids IDS = GatewaySettings.Ids.DEFAULTS;

    private final GatewayFixture stage = new GatewayFixture();

    private Future<OperationResult> submitMadeAt(long offset) {
        return stage.gateway.submit(PUT.withId(OperationId.of(stage.timing.wallClockMillis() + offset, 3, 4)));
    }

    @Test
    void itsVeryFirstSendIsMarked() {
        Future<OperationResult> end = submitMadeAt(0);
        stage.last().assertIs(0, true, false);
        stage.last().done(REFUSED);
        assertEndsWith(REFUSED, end);
    }

    @Test
    void oneThatIsNoVersion7IsRefused() {
        OperationId version4 = OperationId.of(UUID.fromString("8c1d6b1e-5c0f-4c5e-9d43-0d2c52f8a001"));
        assertNothingHappened(Reason.ID_NOT_VERSION_7, stage.gateway.submit(PUT.withId(version4)));
        stage.assertSends(0);
    }

    @Test
    void oneTooFarAheadIsRefused() {
        assertNothingHappened(Reason.ID_FROM_THE_FUTURE, submitMadeAt(IDS.maxClientLeadMillis() + 1));
        stage.assertSends(0);
        submitMadeAt(IDS.maxClientLeadMillis());
        stage.assertSends(1);
    }

    /** Each answer tells of the newest id, and what may be ahead is measured by that. */
    @Test
    void oneClientCannotMoveTheClockOfAllFarAhead() {
        long ahead = 0;
        Future<OperationResult> end;
        do {
            ahead += IDS.maxClientLeadMillis() - 1;
            end = submitMadeAt(ahead);
            if (!end.isComplete()) {
                stage.last()
                        .answer()
                        .complete(new OperationResponse(
                                new OperationOutcome.Done(GatewayFixture.CREATED),
                                stage.timing.wallClockMillis() + ahead));
            }
        } while (end.result() instanceof OperationResult.Done && ahead < 3_600_000);
        assertNothingHappened(Reason.ID_FROM_THE_FUTURE, end);
        assertTrue(ahead < 3_600_000 / 2);
    }

    @Test
    void oneThatGetsTooOldOnItsWayEndsAtOnce() {
        Future<OperationResult> end = submitMadeAt(-IDS.retryWindowMillis() + 1);
        stage.pass(5);
        stage.last().notLeader(1);
        assertNothingHappened(Reason.ID_TOO_OLD, end);
    }

    @Test
    void oneOlderThanHalfTheHorizonIsRefused() {
        assertNothingHappened(Reason.ID_TOO_OLD, submitMadeAt(-IDS.retryWindowMillis() - 1));
        stage.assertSends(0);
        submitMadeAt(-IDS.retryWindowMillis());
        stage.assertSends(1);
    }

    @Test
    void howFarItIsAheadIsByTheIdClockAndHowOldItIsByTheWallClock() {
        stage.gateway.submit(PUT);
        long told = stage.timing.wallClockMillis() + 100_000;
        stage.last().answer().complete(new OperationResponse(new OperationOutcome.Done(GatewayFixture.CREATED), told));
        submitMadeAt(100_000 + IDS.maxClientLeadMillis());
        stage.assertSends(2);
        submitMadeAt(0);
        stage.assertSends(3);
    }

    @Test
    void itsAgeCountsForHowLongItIsSentAgain() {
        Future<OperationResult> end = submitMadeAt(-IDS.retryWindowMillis() + 1);
        stage.pass(GatewayFixture.TIMEOUT);
        stage.assertSends(1);
        GatewayFixture.assertUnknown(end);
    }

    @Test
    void oneSubmittedTwiceAtOnceIsCountedTwice() {
        OperationId id = OperationId.of(stage.timing.wallClockMillis(), 1, 1);
        stage.gateway.submit(PUT.withId(id));
        stage.gateway.submit(PUT.withId(id));
        assertEquals(2, stage.gateway.inFlight());
        stage.send(0).done(GatewayFixture.CREATED);
        assertEquals(1, stage.gateway.inFlight());
        stage.gateway.submit(PUT);
        assertEquals(id, stage.last().message().operation().answeredBelow());
        assertTrue(stage.last().id().isAbove(id));
    }
}
