package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the pace of purges in one partition, with the settings of production. Worker 1 leads. */
final class ExpirySweepTest {
    private static final int TEN_MINUTES_IN_SECONDS = 600;
    private static final long HALF_AN_HOUR = 1_800_000;
    private static final Action PUT = new Action.Put(Bytes.EMPTY, "", Action.NO_TTL);

    private final ManualScheduler scheduler = new ManualScheduler();
    private final Map<Integer, LaneReplicas> replicas = new TreeMap<>();
    private long roundTripMillis;
    private int down;
    private int operations;
    private int purges;
    private int renewals;
    private int watermarkWrites;

    private final class Counter extends SelfCheckFailures.Listener {
        @Override
        public void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
            purges++;
        }

        @Override
        public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean keptCache) {
            renewals++;
        }

        @Override
        public void onProposed(int partition, Bytes key, Row row, String reason) {
            watermarkWrites += key.equals(PartitionMetadata.KEY) ? 1 : 0;
        }
    }

    ExpirySweepTest() {
        for (int worker = 1; worker <= 3; worker++) {
            ReplicaEnvironment env = ConsensusFixtures.environment(
                    worker, this::send, scheduler, ConsensusSettings.DEFAULT, new Counter());
            InMemoryStorage storage = new InMemoryStorage(new InMemoryRows(0));
            LaneReplicas lane = LaneReplicas.open(env, storage, any -> true).result();
            replicas.put(worker, lane);
            lane.applyMap(ConsensusFixtures.map(1));
        }
        replicas.get(1).tryToLead(0);
        scheduler.advance(1_000);
    }

    private Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
        if (worker == down) {
            return Future.failedFuture("down");
        }
        LaneReplicas lane = replicas.get(worker);
        return scheduler.delay(roundTripMillis).compose(sent -> lane.handle(request));
    }

    private Leader leader() {
        return replicas.get(1).activeLeader(0).orElseThrow();
    }

    private void execute(String key, Action action) {
        OperationId id = OperationId.of(scheduler.wallClockMillis(), 1, ++operations);
        Operation operation = ConsensusFixtures.operation(id, key, action, Precondition.NONE);
        leader().execute(new OperationRequest(0, operation, false, false, Long.MAX_VALUE, 0));
    }

    private void createAndDelete(int keys) {
        for (int i = 0; i < keys; i++) {
            execute("job/" + i, PUT);
            execute("job/" + i, new Action.Delete());
            scheduler.advance(1);
        }
    }

    /** The partition gets its share of 2,000 deletes a second, as one of 128. */
    @Test
    void purgesTheDeletesOfTenMinutesInTenMinutesBesideOtherWrites() {
        int deletes = 2_000 * TEN_MINUTES_IN_SECONDS / 128;
        createAndDelete(deletes);
        roundTripMillis = 60;
        while (purges == 0 && scheduler.nowMillis() < HALF_AN_HOUR) {
            scheduler.advance(1_000);
        }

        for (int second = 0; second < TEN_MINUTES_IN_SECONDS && purges < deletes; second++) {
            for (int i = 0; i < 20; i++) {
                execute("user/" + operations, PUT);
                scheduler.advance(50);
            }
        }

        assertEquals(deletes, purges);
        assertEquals(1, renewals, "each renewal pauses the leader");
        assertTrue(watermarkWrites < deletes / 10, watermarkWrites + " writes of the watermark");
    }

    @Test
    void purgesOverAThousandTombstonesASecondInOnePartition() {
        createAndDelete(10_000);
        roundTripMillis = 10;
        while (purges == 0 && scheduler.nowMillis() < HALF_AN_HOUR) {
            scheduler.advance(100);
        }
        scheduler.advance(5_000);
        assertEquals(10_000, purges);
    }

    @Test
    void countsTheTombstonesThatWaitForTheirAgeOrForAReplica() {
        int deletes = ConsensusSettings.Limits.DEFAULT.pageSize() + 1;
        execute("kept", PUT);
        createAndDelete(deletes);
        scheduler.advance(10_000);
        assertEquals(deletes, leader().tombstoneCount());

        down = 3;
        roundTripMillis = 60;
        execute("kept", new Action.Delete());
        scheduler.advance(HALF_AN_HOUR);
        assertEquals(deletes + 1, leader().tombstoneCount());

        down = 0;
        scheduler.advance(HALF_AN_HOUR);
        assertEquals(deletes + 1, purges);
        assertEquals(0, leader().tombstoneCount());
    }
}
