package io.trivet.core.routing;

import static io.trivet.core.routing.GatewayFixture.ATTEMPT_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.CREATED;
import static io.trivet.core.routing.GatewayFixture.FAILOVER_TIMEOUT;
import static io.trivet.core.routing.GatewayFixture.PUT;
import static io.trivet.core.routing.GatewayFixture.assertEndsWith;
import static io.trivet.core.routing.GatewayFixture.assertNotApplied;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterPolicy;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.RoundTrips;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeaderRoutingTest {
    private final GatewayFixture fixture = new GatewayFixture();

    @Test
    void aHintIsFollowedAtOnce() {
        Future<GatewayResult> result = fixture.gateway.submit(PUT);
        fixture.last().notLeader(2);
        fixture.last().assertIs(2, false, false);
        fixture.last().done(CREATED);
        assertEndsWith(CREATED, result);
        assertEquals(2, fixture.workerAskedFirst());
    }

    @Test
    void ignoresHeartbeatsWithLowerBallots() {
        fixture.announceLeader(1, 5);
        assertEquals(1, fixture.workerAskedFirst());
        fixture.announceLeader(2, 4);
        assertEquals(1, fixture.workerAskedFirst());
        fixture.announceLeader(2, 6);
        assertEquals(2, fixture.workerAskedFirst());
    }

    @Test
    void withoutAHintTriesThePreferredLeaderAndThenAFailover() {
        fixture.announceLeader(2, 1);
        fixture.gateway.submit(PUT);
        fixture.last().notLeader(Rejected.NO_HINT);
        fixture.last().assertIs(0, false, false);
        fixture.last().notLeader(Rejected.NO_HINT);
        fixture.last().assertIs(1, false, true);
    }

    @Test
    void aWorkerThatPointsAtItselfGivesNoHint() {
        fixture.gateway.submit(PUT);
        fixture.last().notLeader(0);
        fixture.last().assertIs(1, false, true);
    }

    @Test
    void votersAreAskedInTurn() {
        fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT + 2 * FAILOVER_TIMEOUT);
        assertEquals(
                List.of(0, 1, 2, 0),
                fixture.sends.stream().map(GatewayFixture.Send::worker).toList());
        fixture.send(1).assertIs(1, true, true);
        fixture.send(2).assertIs(2, true, true);
        fixture.send(3).assertIs(0, true, false);
    }

    @Test
    void prefersANewlyAnnouncedLeaderToTheNextVoter() {
        fixture.gateway.submit(PUT);
        fixture.announceLeader(2, 1);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.last().assertIs(2, true, false);
    }

    @Test
    void remembersTheWorkerThatServed() {
        fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.last().done(CREATED);
        assertEquals(1, fixture.workerAskedFirst());
    }

    @Test
    void aStaleMapIsFetchedAndTheOperationSentAgain() {
        fixture.gateway.submit(PUT);
        fixture.last().reject(OperationOutcome.Reason.STALE_MAP);
        fixture.assertSends(1);
        fixture.mapFetches.get(0).complete(newer(1));
        fixture.last().assertIs(1, false, false);
        assertEquals(2, fixture.last().message().mapVersion());
    }

    @Test
    void retriesAfterAMapFetchTimesOut() {
        fixture.gateway.submit(PUT);
        fixture.last().reject(OperationOutcome.Reason.STALE_MAP);
        fixture.advance(GatewaySettings.DEFAULTS.mapFetchTimeoutMillis());
        fixture.assertSends(2);
    }

    @Test
    void operationsShareOneMapFetch() {
        fixture.gateway.submit(PUT);
        fixture.gateway.submit(PUT);
        fixture.send(0).reject(OperationOutcome.Reason.STALE_MAP);
        fixture.send(1).reject(OperationOutcome.Reason.STALE_MAP);
        assertEquals(1, fixture.mapFetches.size());
        fixture.gateway.updateMap(newer(1));
        fixture.assertSends(4);
    }

    @Test
    void aHintAtAnUnknownReplicaTriggersAMapFetch() {
        fixture.gateway.submit(PUT);
        fixture.last().notLeader(3);
        fixture.assertSends(1);
        assertEquals(1, fixture.mapFetches.size());
        PartitionConfig joint = PartitionConfig.of(1, WorkerSet.of(0, 1, 2)).beginChange(WorkerSet.of(1, 2, 3));
        fixture.mapFetches.get(0).complete(GatewayFixture.MAP.withPartition(0, joint, 0));
        fixture.last().assertIs(3, false, false);
    }

    @Test
    void asksOnlyVotersForAFailover() {
        PartitionConfig joint = PartitionConfig.of(1, WorkerSet.of(0, 1, 2)).beginChange(WorkerSet.of(1, 2, 3));
        fixture.gateway.updateMap(GatewayFixture.MAP.withPartition(0, joint, 2));
        fixture.gateway.submit(PUT);
        fixture.advance(ATTEMPT_TIMEOUT);
        fixture.last().assertIs(0, true, true);
    }

    @Test
    void anOperationWaitsForTheFirstMap() {
        GatewayFixture empty = new GatewayFixture(GatewaySettings.DEFAULTS);
        Future<GatewayResult> result = empty.gateway.submit(PUT);
        empty.advance(1_000);
        empty.gateway.updateMap(GatewayFixture.MAP);
        empty.advance(GatewaySettings.Pauses.DEFAULTS.maxMillis());
        empty.last().done(CREATED);
        assertEndsWith(CREATED, result);
        assertEquals(0, empty.scheduler.timers());
    }

    @Test
    void withoutAMapNothingIsApplied() {
        GatewayFixture empty = new GatewayFixture(GatewaySettings.DEFAULTS);
        Future<GatewayResult> result = empty.gateway.submit(PUT);
        empty.advance(GatewayFixture.TIMEOUT);
        assertNotApplied(GatewayResult.Reason.DEADLINE, result);
        assertTrue(empty.mapFetches.size() < 20);
    }

    @Test
    void anOlderMapChangesNothing() {
        fixture.gateway.updateMap(newer(1));
        fixture.gateway.updateMap(GatewayFixture.MAP);
        assertEquals(1, fixture.workerAskedFirst());
    }

    @Test
    void ignoresACachedLeaderThatIsNoLongerAReplica() {
        fixture.announceLeader(2, 1);
        fixture.gateway.updateMap(GatewayFixture.MAP.withPartition(0, PartitionConfig.of(2, WorkerSet.of(0, 1, 3)), 1));
        assertEquals(1, fixture.workerAskedFirst());
    }

    @Test
    void aRepeatedHeartbeatCorrectsALateRedirect() {
        fixture.announceLeader(1, 5);
        fixture.gateway.submit(PUT);
        fixture.last().notLeader(2);
        fixture.announceLeader(1, 5);
        assertEquals(1, fixture.workerAskedFirst());
    }

    private static ClusterMap newer(int preferredLeader) {
        PartitionConfig config = GatewayFixture.MAP.assignment(0).config();
        return GatewayFixture.MAP.withPartition(0, config, preferredLeader);
    }

    @Test
    void aFailoverFollowsTheLeaderZones() {
        ClusterPolicy zones = new ClusterPolicy(3, List.of("z0", "z2"));
        fixture.gateway.updateMap(GatewayFixture.MAP.nextVersion().policy(zones).build());
        fixture.gateway.submit(GatewayFixture.PUT);

        fixture.advance(GatewayFixture.ATTEMPT_TIMEOUT);
        fixture.last().assertIs(2, true, true);
        fixture.advance(GatewayFixture.FAILOVER_TIMEOUT);
        fixture.last().assertIs(1, true, true);
    }

    @Test
    void aDistantLeaderGetsTimeForItsRoundTrips() {
        fixture.roundTrips = new RoundTrips(Map.of(0, 140L, 1, 150L));
        fixture.gateway.submit(GatewayFixture.PUT);

        fixture.advance(GatewayFixture.ATTEMPT_TIMEOUT + 140 + 2 * 150 - 1);
        fixture.assertSends(1);
        fixture.advance(1);
        fixture.assertSends(2);
    }
}
