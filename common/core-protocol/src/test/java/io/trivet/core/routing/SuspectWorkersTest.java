package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.ATTEMPT_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.FAILOVER_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.limit.LimitName;
import io.vertx.core.Future;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SuspectWorkersTest {
    private final GatewayFixture fixture = new GatewayFixture();

    /** Makes worker 0 suspect while heartbeats still name it as the leader. */
    private void makeSuspect() {
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            fixture.gateway.submit(PUT);
        }
        fixture.advance(ATTEMPT_TIMEOUT);
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            fixture.send(GatewaySettings.Suspicion.DEFAULTS.afterTimeouts() + i).done(CREATED);
        }
        fixture.announceLeader(0, 1);
    }

    @Test
    void operationsBypassASuspect() {
        makeSuspect();
        fixture.gateway.submit(PUT);
        fixture.last().assertIs(1, false, true);
    }

    @Test
    void oneOperationPerIntervalProbesASuspect() {
        makeSuspect();
        fixture.advance(GatewaySettings.Suspicion.DEFAULTS.probeIntervalMillis());
        fixture.gateway.submit(PUT);
        fixture.last().assertIs(0, false, false);
        fixture.gateway.submit(PUT);
        fixture.last().assertIs(1, false, true);
    }

    @Test
    void evenALateResponseClearsASuspect() {
        makeSuspect();
        fixture.send(0).notLeader(1);
        assertEquals(0, fixture.workerAskedFirst());
    }

    @Test
    void aResponseDoesNotClearASlowWorker() {
        SuspectWorkers suspects =
                new SuspectWorkers(GatewaySettings.Suspicion.DEFAULTS, fixture.scheduler, worker -> worker == 0);
        suspects.onResponse(0);
        assertTrue(suspects.isSuspect(0));
        assertFalse(suspects.tryProbe(0));
    }

    @Test
    void aHintIsFollowedToASuspect() {
        makeSuspect();
        fixture.gateway.submit(PUT);
        fixture.last().notLeader(0);
        fixture.last().assertIs(0, false, false);
    }

    /** A full send queue is not a reason for a failover. */
    @Test
    void aBusyWorkerIsRetriedAndNotSuspected() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        while (!result.isComplete()) {
            fixture.last().assertIs(0, false, false);
            fixture.last()
                    .answer()
                    .tryFail(new WorkerClient.NeverSentException(
                            "the send queue is full", Optional.of(LimitName.RPC_SEND_QUEUE)));
            fixture.advance(1);
        }
        GatewayFixture.assertNotApplied(GatewayResult.Reason.OVERLOADED, result);
        assertEquals(0, fixture.workerAskedFirst());
    }

    @Test
    void whenAllAreSuspectTheLeaderIsAsked() {
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            fixture.gateway.submit(PUT);
        }
        fixture.advance(ATTEMPT_TIMEOUT + 2 * FAILOVER_TIMEOUT);
        fixture.gateway.submit(PUT);
        fixture.last().assertIs(0, false, false);
    }

    @Test
    void aFailedAttemptCountsAsATimeout() {
        for (int i = 0; i < GatewaySettings.Suspicion.DEFAULTS.afterTimeouts(); i++) {
            fixture.gateway.submit(PUT);
            fixture.last().fail(new WorkerClient.NeverSentException("no connection"));
        }
        fixture.gateway.submit(PUT);
        fixture.last().assertIs(1, false, true);
    }

    @Test
    void failoverSkipsSuspects() {
        SuspectWorkers suspects =
                new SuspectWorkers(new GatewaySettings.Suspicion(1, 1_000), fixture.scheduler, worker -> false);
        ClusterMapCache maps = new ClusterMapCache(fixture.scheduler, fixture, 1_000);
        maps.update(GatewayFixture.MAP);
        LeaderRouter avoidingOne = new LeaderRouter(maps, suspects, catchingUp -> catchingUp == 1);
        assertEquals(new LeaderRouter.Route(2, true), avoidingOne.toVoterAfter(0, 0));
        LeaderRouter routing = new LeaderRouter(maps, suspects, catchingUp -> false);
        assertEquals(new LeaderRouter.Route(1, true), routing.toVoterAfter(0, 0));
        suspects.onTimeout(1);
        assertEquals(new LeaderRouter.Route(2, true), routing.toVoterAfter(0, 0));
        suspects.onTimeout(2);
        assertEquals(new LeaderRouter.Route(1, true), routing.toVoterAfter(0, 0));
    }
}
