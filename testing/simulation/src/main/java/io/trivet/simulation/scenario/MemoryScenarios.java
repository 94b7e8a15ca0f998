package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.vertx.core.Future;
import java.util.Optional;

/** The {@link Scenario}s in which a leader loads a large value. */
final class MemoryScenarios {
    private static final String LARGE = "v".repeat(2_000);

    private MemoryScenarios() {}

    /** Only A has a row, so A must write it again while it loads the key. No quorum stores that write. */
    static Optional<String> restampWithoutQuorum() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(A).put("k", LARGE);
        cluster.run(20);
        cluster.worker(A).restart();
        cluster.lead(A);
        Limit loading = cluster.worker(A).limit(LimitName.LOADING_VALUES);
        if (loading.used() == 0) {
            return Optional.of("the scenario does not load its key");
        }
        cluster.run(2 * cluster.settings().times().quorumTimeoutMillis());
        return loading.used() == 0 ? Optional.empty() : Optional.of("the lane keeps the memory of a former leader");
    }

    /** Other keys use all memory for longer than a load may wait. */
    static Optional<String> loadWithoutMemory() {
        ScriptedCluster cluster = new ScriptedCluster(DamageScenarios.RARE_MAINTENANCE);
        cluster.leadAndPut(A, "k", LARGE);
        cluster.worker(A).restart();
        Limit loading = cluster.worker(A).limit(LimitName.LOADING_VALUES);
        loading.add(loading.max() + 1);
        cluster.lead(A);
        Future<OperationResponse> refused = cluster.worker(A).get("k");
        cluster.run(2 * cluster.settings().times().quorumTimeoutMillis());
        loading.release(loading.max() + 1);
        Future<OperationResponse> served = cluster.worker(A).get("k");
        cluster.run(50);
        return refused.result().outcome().equals(OperationOutcome.Rejected.overloaded(LimitName.LOADING_VALUES))
                        && ScriptedWorker.valueOf(served).isPresent()
                ? Optional.empty()
                : Optional.of("the leader has not refused one read and served the next: " + refused.result());
    }
}
