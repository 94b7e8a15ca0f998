package io.trivet.core.consensus.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.RoundTrips;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplicaLatencyTest {
    private static final ReplicaRequest<?> WRITE = new ReplicaRequest.Accept(0, Ballot.of(1, 1, 0), List.of());

    private final ManualScheduler scheduler = new ManualScheduler();
    private RoundTrips roundTrips = RoundTrips.NONE;
    private final ReplicaLatency latency = new ReplicaLatency(scheduler, () -> roundTrips);

    private void write(int worker, long millis) {
        latency.measure(worker, WRITE, scheduler.delay(millis));
    }

    @Test
    void expectedLatencyFollowsRecentResponses() {
        write(1, 100);
        write(2, 300);
        scheduler.advance(1_500);
        assertEquals(1_000, latency.expectedMillis());

        scheduler.advance(1_000);
        assertEquals(0, latency.expectedMillis());
    }

    @Test
    void oneSlowReplicaDoesNotDelayItsOwnBypass() {
        for (int round = 0; round < 5; round++) {
            write(1, 400);
            write(2, 2);
            scheduler.advance(400);
        }

        assertEquals(10, latency.expectedWithoutSlowestMillis());
        assertTrue(latency.expectedMillis() > 400, "repairs and purges must still wait for that replica");
        assertEquals(2_000, latency.expectedMillis(1));
        assertEquals(10, latency.expectedMillis(2), "a failover of the other replica must not wait longer");
    }

    @Test
    void theOnlyReplicaThatAnswersShowsTheLoad() {
        write(1, 100);
        scheduler.advance(100);

        assertEquals(500, latency.expectedWithoutSlowestMillis());
    }

    @Test
    void ignoresTheAnswersOfAReplicaThatWasFrozen() {
        write(1, 10_000);
        scheduler.advance(9_998);
        write(2, 2);
        scheduler.advance(2);

        assertEquals(10, latency.expectedMillis());
        assertEquals(1, latency.responsesFrom(1));
    }

    @Test
    void ignoresTheBacklogOfAReplicaThatWasPausedBriefly() {
        for (long untilResume = 3_000; untilResume > 0; untilResume -= 100) {
            write(1, untilResume);
            write(2, 2);
            scheduler.advance(100);
        }
        assertEquals(10, latency.expectedMillis());

        write(1, 300);
        scheduler.advance(300);
        assertTrue(latency.expectedMillis() > 10, "its later responses count again");
    }

    @Test
    void aStallOfAllReplicasCountsAsLoad() {
        for (long untilResume = 3_000; untilResume > 0; untilResume -= 100) {
            write(1, untilResume);
            write(2, untilResume);
            scheduler.advance(100);
        }

        assertEquals(2_000, latency.expectedMillis());
    }

    @Test
    void aLaneWithoutRequestsKnowsThatTheDisksAreSlow() {
        roundTrips = new RoundTrips(Map.of(), 600);

        assertTrue(latency.expectedCommitMillis() > 2 * 600);
    }

    @Test
    void theOwnDatabaseGetsTimeWhileNoOtherConfirmsAWrite() {
        write(1, 600);
        write(2, 600);
        scheduler.advance(300);

        assertTrue(latency.expectedCommitMillis() > 600);
    }

    @Test
    void oneFrozenReplicaGivesTheOwnDatabaseNoTime() {
        Future<Void> never = Promise.<Void>promise().future();
        latency.measure(1, WRITE, never);
        write(2, 5);
        scheduler.advance(300);

        assertTrue(latency.expectedCommitMillis() < 100);
    }

    @Test
    void slowPagesOfAScrubOrASyncAreNotLoad() {
        latency.measure(1, new ReplicaRequest.CheckRange(0, Ballot.NONE, Bytes.EMPTY, 512), scheduler.delay(200));
        latency.measure(1, new ReplicaRequest.ReadRange(0, Ballot.NONE, Bytes.EMPTY, 512), scheduler.delay(200));
        scheduler.advance(200);
        assertEquals(0, latency.expectedMillis());
    }
}
