package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.replica.ConsensusFixtures.DelayedStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Three connected replicas of one partition. Worker 1 is under test. */
final class ThreeReplicas {
    static final int P = 0;
    static final int SELF = 1;
    static final int OTHER = 2;

    final ManualScheduler scheduler = new ManualScheduler();
    final DelayedStorage storage = new DelayedStorage(new InMemoryStorage(new InMemoryRows(0)));
    final LaneResources lane = new LaneResources(environment(SELF));
    final Map<Integer, LaneReplicas> replicas = new TreeMap<>();

    /** The requests that worker 1 has sent. */
    final List<ReplicaRequest<?>> sent = new ArrayList<>();

    final List<Promise<ReplicaResponse>> pendingResponses = new ArrayList<>();
    final List<RowDamage> damage = new ArrayList<>();
    boolean othersAreSilent;
    boolean readsAreSlow;

    void open(int preferredLeader) {
        openWithoutMap();
        replicas.values().forEach(replica -> replica.applyMap(ConsensusFixtures.map(preferredLeader)));
    }

    /** Opens all replicas. Like a real worker, worker 1 closes its lane when its storage is lost. */
    void openWithoutMap() {
        StallDetectingStorage monitored = new StallDetectingStorage(
                storage,
                ConsensusFixtures.promiseCheck(),
                scheduler,
                () -> 1_000,
                new StallDetectingStorage.Listener() {
                    @Override
                    public void onLost(Throwable cause) {
                        replicas.get(SELF).close("the store is lost");
                    }

                    @Override
                    public void onStalled() {}

                    @Override
                    public void onRecovered() {}
                });
        replicas.put(SELF, LaneReplicas.open(lane, monitored, p -> true).result());
        for (int other = OTHER; other <= 3; other++) {
            InMemoryStorage memory = new InMemoryStorage(new InMemoryRows(0));
            replicas.put(
                    other,
                    LaneReplicas.open(environment(other), memory, p -> true).result());
        }
    }

    private ReplicaEnvironment environment(int self) {
        ReplicaClient client = new ReplicaClient() {
            @Override
            public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
                return ThreeReplicas.this.send(self, worker, request);
            }

            @Override
            public boolean hasSlowReads() {
                return readsAreSlow;
            }
        };
        return ConsensusFixtures.environment(
                self, client, scheduler, ConsensusSettings.DEFAULT, new SelfCheckFailures.Listener() {
                    @Override
                    public void onDamage(RowDamage found) {
                        damage.add(found);
                    }
                });
    }

    private Future<ReplicaResponse> send(int self, int worker, ReplicaRequest<?> request) {
        if (self == SELF) {
            sent.add(request);
        }
        if (self == SELF && worker != SELF && othersAreSilent) {
            Promise<ReplicaResponse> answer = Promise.promise();
            pendingResponses.add(answer);
            return answer.future();
        }
        return replicas.get(worker).handle(request);
    }

    LaneReplicas replica() {
        return replicas.get(SELF);
    }

    Future<OperationResponse> execute(String key, long id, Operation.Action action, boolean failover) {
        OperationRequest request = new OperationRequest(
                P,
                ConsensusFixtures.operation(ConsensusFixtures.id(id), key, action, Precondition.NONE),
                false,
                failover,
                Long.MAX_VALUE,
                1);
        return replica().execute(request);
    }
}
