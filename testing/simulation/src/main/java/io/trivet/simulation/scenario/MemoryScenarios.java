package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.history.HistoryRules;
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

    /** Rows that cannot be evicted have filled the memory, as intents do until their anchor has answered. */
    static Optional<String> abortWithoutMemory() {
        ScriptedCluster cluster = new ScriptedCluster(DamageScenarios.RARE_MAINTENANCE);
        cluster.leadAndPut(A, "anchor", LARGE);
        cluster.worker(A).restart();
        cluster.leadAndPut(A, "other", "v");
        Limit cached = cluster.worker(A).limit(LimitName.CACHED_VALUES);
        cached.add(3 * cached.max());
        return abortAtAnchor(cluster);
    }

    /** History rules have made the metadata so large that an ordinary key of that size would need memory to load. */
    static Optional<String> largeMetadataWithoutMemory() {
        ScriptedCluster cluster = new ScriptedCluster(DamageScenarios.RARE_MAINTENANCE);
        cluster.lead(A);
        HistoryRules rules = HistoryRules.NONE;
        for (int i = 1; i <= 8; i++) {
            rules = new HistoryRules(i, rules.with(Bytes.utf8(i + "p".repeat(200)), 1, 1_000));
        }
        cluster.worker(A).leader().cache().updateMetadata(rules::installIn);
        cluster.run(50);
        cluster.worker(A).restart();
        Limit loading = cluster.worker(A).limit(LimitName.LOADING_VALUES);
        loading.add(loading.max() + 1);
        cluster.lead(A);
        return abortAtAnchor(cluster);
    }

    private static Optional<String> abortAtAnchor(ScriptedCluster cluster) {
        Future<OperationResponse> abort =
                cluster.worker(A).execute(0, "anchor", TransactionStep.Decide.abort(RowStamp.NONE));
        cluster.run(2 * cluster.settings().times().quorumTimeoutMillis());
        return abort.succeeded() && abort.result().outcome() instanceof StepReply.Ended
                ? Optional.empty()
                : Optional.of("the anchor has not answered the abort: " + abort.result());
    }
}
