package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;

import io.trivet.core.backup.BackupResponse;
import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.data.Operation;
import io.trivet.core.planning.ClusterHealth;
import io.trivet.core.planning.Planner;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link Scenario}s in which a new leader must be verified. */
final class VerificationScenarios {
    private VerificationScenarios() {}

    /** Only A has stored a write. A leads again, and a backup starts before A has compared its rows. */
    static Optional<String> backupOfOwnOrphan() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.worker(A).put("k", "chosen");
        cluster.run(50);
        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(A).put("k", "orphan");
        cluster.run(10);
        cluster.worker(A).replica().resign("the script says so");
        cluster.dropOwn(ReplicaRequest.ListKeys.class::isInstance);
        cluster.lead(A);

        Future<BackupResponse> page = cluster.worker(A).backUpFirstPage();
        cluster.run(50);
        return page.result().values().stream()
                .filter(item -> item.value().orElseThrow().text().equals("orphan"))
                .findFirst()
                .map(item -> "a backup has copied a row that was never chosen");
    }

    /**
     * The voters change from A, B, C to A, B, D. B reports the sync, and then writes 10 only to B and D. A takes over
     * with C and D, and its increment does not reach D. Once the change is complete, B and D are a quorum, and a client
     * reads 10. So A's increment must have started from 10.
     */
    static Optional<String> rowOnNextVoters() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(60_000));
        cluster.lead(B);
        cluster.worker(B).put("k", "1");
        cluster.run(50);
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), B, A, B, C, D);
        cluster.drop(message -> message.to() != D && message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(B).put("k", "10");
        cluster.run(10);
        cluster.worker(B).replica().resign("the script says so");

        cluster.drop(ScriptedCluster.isolate(B)
                .or(message -> message.to() == D && message.isRequest(ReplicaRequest.Accept.class)));
        cluster.lead(A);
        cluster.run(100);
        cluster.worker(A).execute(0, "k", new Operation.Action.Increment(1));
        cluster.run(10);
        cluster.worker(A).replica().resign("the script says so");

        cluster.drop(ScriptedCluster.isolate(A));
        cluster.change(cluster.config().completeChange(), B, A, B, C, D);
        String first = read(cluster, B);
        cluster.drop(ScriptedCluster.isolate(B));
        String second = read(cluster, D);
        return first.equals("10") && List.of("10", "11").contains(second)
                ? Optional.empty()
                : Optional.of("a client has read " + first + ", and then " + second);
    }

    /**
     * B misses a write. D is synced for a change to A, B, D, which is then redirected to A, B, E. If D's sync could
     * complete that change, B and E would be a quorum without the write.
     */
    static Optional<String> syncOfEarlierEpoch() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.drop(ScriptedCluster.isolate(B));
        cluster.lead(A);
        cluster.worker(A).put("k", "new");
        cluster.run(50);
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, C, D);
        ClusterHealth health = new ClusterHealth(
                WorkerSet.of(A, B, C, D, E),
                WorkerSet.empty(),
                WorkerSet.empty(),
                Map.of(0, cluster.config().epoch()));

        cluster.drop(ScriptedCluster.isolate(A).or(ScriptedCluster.isolate(C)));
        cluster.change(cluster.config().redirectChange(WorkerSet.of(A, B, E)), A, B, E);
        new Planner(new Planner.Settings(3, 1))
                .nextMap(cluster.map(), health)
                .ifPresent(next -> cluster.change(next.config(0), B, B, E));
        return read(cluster, B).equals("absent") ? Optional.of("a confirmed write is lost") : Optional.empty();
    }

    private static String read(ScriptedCluster cluster, int leader) {
        cluster.lead(leader);
        Future<OperationResponse> read = cluster.worker(leader).get("k");
        cluster.run(100);
        return ScriptedWorker.valueOf(read).orElse("nothing");
    }
}
