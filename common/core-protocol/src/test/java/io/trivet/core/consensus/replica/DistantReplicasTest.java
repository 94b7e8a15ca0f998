package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.topology.RoundTrips;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Worker 1 leads. Worker 2 is 150 ms away, and worker 3 is 20 ms away. */
class DistantReplicasTest {
    private static final int P = 0;
    private static final long NEAR_MILLIS = 20;
    private static final long FAR_MILLIS = 150;
    private static final RoundTrips FROM_LEADER = new RoundTrips(Map.of(2, FAR_MILLIS, 3, NEAR_MILLIS));
    private static final Action PUT = new Action.Put(Bytes.utf8("v"), "", Action.NO_TTL);

    private final ManualScheduler scheduler = new ManualScheduler();
    private final Map<Integer, LaneReplicas> replicas = new TreeMap<>();
    private final List<ReplicaRequest<?>> sentFar = new ArrayList<>();
    private final InMemoryStorage farStorage = new InMemoryStorage(new InMemoryRows(0));

    private long nearStallMillis;

    DistantReplicasTest() {
        open(1, new InMemoryStorage(new InMemoryRows(0)));
        open(2, farStorage);
        open(3, new InMemoryStorage(new InMemoryRows(0)));
        replicas.values().forEach(replica -> replica.applyMap(ConsensusFixtures.map(1)));
        replicas.get(1).tryToLead(P);
        scheduler.advance(5_000);
        sentFar.clear();
    }

    private void open(int self, InMemoryStorage storage) {
        ReplicaClient client = new ReplicaClient() {
            @Override
            public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
                if (worker == 2) {
                    sentFar.add(request);
                }
                return scheduler
                        .delay(FROM_LEADER.millisTo(worker) + (worker == 3 ? nearStallMillis : 0))
                        .compose(arrived -> replicas.get(worker).handle(request));
            }

            @Override
            public WorkerHealth health() {
                return new WorkerHealth() {
                    @Override
                    public RoundTrips roundTrips() {
                        return FROM_LEADER;
                    }
                };
            }
        };
        ReplicaEnvironment env = ConsensusFixtures.environment(self, client, scheduler, ConsensusSettings.DEFAULT);
        replicas.put(self, LaneReplicas.open(env, storage, any -> true).result());
    }

    private Future<OperationResponse> execute(Action action) {
        OperationId id = ConsensusFixtures.id(scheduler.nowMillis());
        Operation operation = ConsensusFixtures.operation(id, "k", action, Precondition.NONE);
        return replicas.get(1).execute(new OperationRequest(P, operation, false, false, Long.MAX_VALUE, 1));
    }

    @Test
    void aWriteNeedsOnlyTheNearReplicaAndMissesNoOther() {
        Future<OperationResponse> written = execute(PUT);
        // The first round trip loads the key.
        scheduler.advance(2 * NEAR_MILLIS);
        assertTrue(written.isComplete());

        scheduler.advance(FAR_MILLIS - NEAR_MILLIS - 1);
        assertEquals(0, replicas.get(1).activeLeader(P).orElseThrow().missedKeyCount());
    }

    @Test
    void aReadNeedsOnlyTheNearReplicaAndHardlyWaitsForAnEarlierRead() {
        execute(new Action.Get());
        scheduler.advance(1);
        Future<OperationResponse> second = execute(new Action.Get());

        scheduler.advance(NEAR_MILLIS + 3);

        assertTrue(second.isComplete());
        assertTrue(sentFar.stream().noneMatch(ReplicaRequest.Confirm.class::isInstance));
    }

    @Test
    void theNearReplicaIsAskedAgainAfterAStall() {
        nearStallMillis = 500;
        execute(new Action.Get());
        scheduler.advance(300);
        nearStallMillis = 0;

        Future<OperationResponse> read = execute(new Action.Get());
        scheduler.advance(NEAR_MILLIS);

        assertTrue(read.isComplete());
    }

    @Test
    void aTombstoneIsPurgedFromTheFarReplica() {
        execute(PUT);
        scheduler.advance(1_000);
        execute(new Action.Delete());
        scheduler.advance(1_000);
        assertTrue(farRow().isPresent());

        scheduler.advance(2 * ConsensusSettings.Retention.DEFAULT.purgeGraceMillis());

        assertEquals(Optional.empty(), farRow());
    }

    private Optional<Row> farRow() {
        return farStorage.read(P, List.of(Bytes.utf8("k"))).result().get(0);
    }
}
