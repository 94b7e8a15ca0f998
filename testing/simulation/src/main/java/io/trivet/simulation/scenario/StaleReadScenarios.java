package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;

/** The {@link Scenario}s in which a replaced leader must not answer a read. */
final class StaleReadScenarios {
    private StaleReadScenarios() {}

    /**
     * Leader A confirms a read with B and C, but their responses are delayed. B becomes leader with C and writes. A
     * second read reaches A, and the delayed responses must not confirm it.
     */
    static Optional<String> staleConfirmation(boolean byLoad) {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, "k", "old");
        if (byLoad) {
            cluster.worker(A).restart();
            cluster.lead(A);
            cluster.worker(A).get("other");
            cluster.run(10);
        }
        cluster.hold(
                message -> message.isResponse(byLoad ? ReplicaResponse.Stamp.class : ReplicaResponse.Confirmed.class));
        cluster.worker(A).get("k");
        cluster.run(10);
        cluster.drop(ScriptedCluster.isolate(A));
        Future<OperationResponse> written = cluster.leadAndPut(B, "k", "new");
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.release();
        return checkStaleRead(written, read, "old");
    }

    static Optional<String> checkStaleRead(
            Future<OperationResponse> written, Future<OperationResponse> read, String old) {
        boolean stale =
                ScriptedWorker.isDone(written) && ScriptedWorker.valueOf(read).equals(Optional.of(old));
        return stale
                ? Optional.of("a read returned " + old + " after a newer write was acknowledged")
                : Optional.empty();
    }

    /**
     * A has not noticed that B became leader with C and wrote. A renews its ballot for a new config, and the promises
     * that reveal B's ballot are delayed. B already confirms A's new ballot, but A must not answer a read yet.
     */
    static Optional<String> latePromises() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(60_000));
        cluster.leadAndPut(A, "k", "old");
        Future<OperationResponse> written = writeUnnoticedByA(cluster);
        cluster.hold(message -> message.isResponse(ReplicaResponse.Promised.class));
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.change(cluster.config().withNextEpoch(), A, A);
        return checkStaleRead(written, read, "old");
    }

    /**
     * A has evicted a key into its packed rows. Unnoticed by A, B becomes leader with C and writes that key. A then
     * renews its ballot and learns of B's ballot. It must forget the packed row too.
     */
    static Optional<String> packedRow() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(60_000));
        cluster.lead(A);
        cluster.worker(A).put("k", "old");
        cluster.worker(A).get("k");
        cluster.run(50);
        for (int i = 0; i <= cluster.settings().limits().cache().keys(); i++) {
            // The second use ends the key's probation.
            cluster.worker(A).get("other" + i);
            cluster.worker(A).get("other" + i);
            cluster.run(5);
        }
        cluster.run(50);
        Future<OperationResponse> written = writeUnnoticedByA(cluster);
        cluster.change(cluster.config().withNextEpoch(), A, A);
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(50);
        return checkStaleRead(written, read, "old");
    }

    private static Future<OperationResponse> writeUnnoticedByA(ScriptedCluster cluster) {
        cluster.drop(ScriptedCluster.isolate(A));
        Future<OperationResponse> written = cluster.leadAndPut(B, "k", "new");
        cluster.drop(message -> false);
        return written;
    }

    /**
     * A leads. B is paused, and a new process takes over its database. C and the new B choose a newer row. The old B
     * then resumes, and must not confirm A's ballot.
     */
    static Optional<String> replacedProcess() {
        return confirmWithOldMemory(new ScriptedCluster(), worker -> worker.switchOver(worker.startAnother()));
    }

    /** Like {@link #replacedProcess}, but B has locked its database, so only its own lane can raise the fence. */
    static Optional<String> reconnectedLane() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.worker(B).reconnectWithLock();
        return confirmWithOldMemory(cluster, ScriptedWorker::reconnectWithLock);
    }

    /**
     * A leads. A new connection takes over B's database, and promises C's ballot. The old connection knows nothing of
     * that promise, and must not commit A's next write.
     */
    static Optional<String> commitOnOldConnection() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, "k", "old");
        LaneReplicas earlier = cluster.worker(B).replica();
        LaneReplicas later = cluster.worker(B).startAnother();
        cluster.worker(B).switchOver(later);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(C);
        cluster.worker(C).get("k");
        cluster.run(50);
        cluster.worker(B).switchOver(earlier);
        cluster.drop(ScriptedCluster.isolate(C));
        Future<OperationResponse> written = cluster.worker(A).put("k", "new");
        cluster.run(10);
        cluster.worker(B).switchOver(later);
        cluster.drop(ScriptedCluster.isolate(A));
        Future<OperationResponse> read = cluster.worker(C).get("k");
        cluster.run(50);
        return ScriptedWorker.isDone(written) ? checkStaleRead(written, read, "old") : cluster.violation();
    }

    private static Optional<String> confirmWithOldMemory(ScriptedCluster cluster, Consumer<ScriptedWorker> raiseFence) {
        cluster.leadAndPut(A, "k", "old");
        LaneReplicas frozen = cluster.worker(B).replica();
        raiseFence.accept(cluster.worker(B));
        cluster.drop(ScriptedCluster.isolate(A));
        Future<OperationResponse> written = cluster.leadAndPut(C, "k", "new");
        cluster.worker(B).switchOver(frozen);
        cluster.drop(ScriptedCluster.isolate(C));
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(50);
        return checkStaleRead(written, read, "old");
    }
}
