package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.TransactionStep.Inspect;
import io.trivet.core.data.TransactionStep.Query;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Schedules for transactions that require a lock. */
final class LockScenarios {
    private static final String LOCK = "lock";

    private LockScenarios() {}

    /** A holder freezes, and another holds the lock meanwhile. A delayed copy of the first request then arrives. */
    static Optional<String> delayedAcquisition() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        Action.Acquire frozen = new Action.Acquire(new UUID(0, 1), "", 1, 1_000, 0);
        long lost = ((OperationOutcome.Done) run(cluster, frozen)).reply().fencingNumber();
        cluster.run(1_000);
        run(cluster, new Action.Acquire(new UUID(0, 2), "", 1, 1_000, 0));
        run(cluster, new Action.Release(new UUID(0, 2)));
        run(cluster, frozen);

        Query query = new Query(List.of(new Condition.Held(Bytes.utf8(LOCK), frozen.leaseId(), lost)), Query.NO_VALUE);
        return ((Observed) run(cluster, new Inspect(query, false))).failedCondition() == Observed.NO_FAILURE
                ? Optional.of("the condition of a holder that had lost its lock was true")
                : Optional.empty();
    }

    private static OperationOutcome run(ScriptedCluster cluster, Action action) {
        Future<OperationResponse> response = cluster.worker(A).execute(0, LOCK, action);
        cluster.run(50);
        return response.result().outcome();
    }
}
