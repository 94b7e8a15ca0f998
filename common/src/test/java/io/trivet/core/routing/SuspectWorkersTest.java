package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.LONGEST_ATTEMPT;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.TAKEOVER_ATTEMPT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

class SuspectWorkersTest {
    private final GatewayFixture stage = new GatewayFixture();

    /** Worker 0 lets as many attempts time out as it takes, and heartbeats go on naming it as the leader. */
    private void makeSuspect() {
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            stage.gateway.submit(PUT);
        }
        stage.pass(LONGEST_ATTEMPT);
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            stage.send(GatewaySettings.Suspicion.DEFAULTS.afterTimeouts() + i).done(CREATED);
        }
        stage.heardThatLeads(0, 1);
    }

    @Test
    void operationsGoPastASuspectAtOnce() {
        makeSuspect();
        stage.gateway.submit(PUT);
        stage.last().assertIs(1, false, true);
    }

    @Test
    void oneOperationPerIntervalProbesASuspect() {
        makeSuspect();
        stage.pass(GatewaySettings.Suspicion.DEFAULTS.probeIntervalMillis());
        stage.gateway.submit(PUT);
        stage.last().assertIs(0, false, false);
        stage.gateway.submit(PUT);
        stage.last().assertIs(1, false, true);
    }

    @Test
    void anyAnswerClearsASuspectAlsoALateOne() {
        makeSuspect();
        stage.send(0).notLeader(1);
        assertEquals(0, stage.workerAskedFirst());
    }

    @Test
    void aHintIsFollowedToASuspect() {
        makeSuspect();
        stage.gateway.submit(PUT);
        stage.last().notLeader(0);
        stage.last().assertIs(0, false, false);
    }

    /** It answers: that there is no room for more is no reason to have another take over. */
    @Test
    void whoIsBusyIsNoSuspectAndIsAskedAgain() {
        Future<OperationResult> end = stage.gateway.submit(PUT);
        while (!end.isComplete()) {
            stage.last().assertIs(0, false, false);
            stage.last().answer().tryFail(new WorkerClient.NeverSentException("too much is unanswered there", true));
            stage.pass(1);
        }
        GatewayFixture.assertNothingHappened(OperationResult.Reason.OVERLOADED, end);
        assertEquals(0, stage.workerAskedFirst());
    }

    @Test
    void whenAllAreSuspectTheLeaderIsAsked() {
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            stage.gateway.submit(PUT);
        }
        stage.pass(LONGEST_ATTEMPT + 2 * TAKEOVER_ATTEMPT);
        stage.gateway.submit(PUT);
        stage.last().assertIs(0, false, false);
    }

    @Test
    void aSendThatFailsCountsAsOneThatTimedOut() {
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            stage.gateway.submit(PUT);
            stage.last().fail(new WorkerClient.NeverSentException("no connection"));
        }
        stage.gateway.submit(PUT);
        stage.last().assertIs(1, false, true);
    }

    @Test
    void takeoversAreNotAskedOfSuspects() {
        SuspectWorkers suspects = new SuspectWorkers(new GatewaySettings.Suspicion(1, 1_000), stage.timing);
        ClusterMapCache maps = new ClusterMapCache(stage.timing, stage, 1_000);
        maps.update(GatewayFixture.MAP);
        LeaderRouter routing = new LeaderRouter(maps, suspects);
        assertEquals(new LeaderRouter.Route(1, true), routing.toVoterAfter(0, 0));
        suspects.onTimeout(1);
        assertEquals(new LeaderRouter.Route(2, true), routing.toVoterAfter(0, 0));
        suspects.onTimeout(2);
        assertEquals(new LeaderRouter.Route(1, true), routing.toVoterAfter(0, 0));
    }
}
