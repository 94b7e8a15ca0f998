package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;
import static io.trivet.simulation.scenario.StaleReadScenarios.checkStaleRead;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The {@link Scenario}s in which the replicas of a partition change. */
final class ReplicaChangeScenarios {
    private ReplicaChangeScenarios() {}

    /**
     * A copies two partitions to D. D does not answer for the second, so the first waits after one page. Meanwhile C
     * becomes leader and overwrites a row of the next page on A only, so the write is not chosen. A then renews
     * its ballot. It must not continue the old sync, which would copy C's unchosen row to D.
     */
    static Optional<String> pausedSync() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(60_000));
        String large = "v".repeat(ReplicaResponse.RowPage.MAX_BYTES);
        cluster.lead(A);
        cluster.worker(A).put("first", large);
        cluster.worker(A).put("second", large);
        cluster.worker(A).put(1, "other", "v");
        cluster.run(50);
        Predicate<ScriptedCluster.Message> stuck = message -> message.to() == D
                && message.request().partition() == 1
                && message.isRequest(ReplicaRequest.Accept.class);
        cluster.drop(stuck);
        cluster.changeBoth(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);

        cluster.drop(stuck.or(
                message -> message.from() == C && message.to() != A && message.isRequest(ReplicaRequest.Accept.class)));
        cluster.lead(C);
        cluster.dropOwn(request -> request instanceof ReplicaRequest.Accept);
        cluster.worker(C).put("second", "new");
        cluster.run(10);
        cluster.change(cluster.config().withNextEpoch(), A, A);
        cluster.run(3_000);
        return cluster.violation();
    }

    /**
     * D is a former replica and still stores a value that has been purged since. D joins again, and A's accept arrives
     * before A's prepare. Once D is a voter, no leader may find the old value.
     */
    static Optional<String> acceptBeforePrepare() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.plantStaleRow(D, "k", "ghost");
        cluster.lead(A);
        cluster.drop(message -> message.to() == D && message.isRequest(ReplicaRequest.Prepare.class));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        cluster.worker(A).put("other", "1");
        cluster.run(10);
        cluster.drop(message -> false);
        return completeChangeAndRead(cluster, 2_000);
    }

    /**
     * Like {@link #acceptBeforePrepare}, but the prepare arrives first. The change completes before anti-entropy can
     * find the stale row.
     */
    static Optional<String> prepareBeforeAccept() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.plantStaleRow(D, "k", "ghost");
        cluster.lead(A);
        cluster.drop(message -> message.to() == D && message.isRequest(ReplicaRequest.Digest.class));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        return completeChangeAndRead(cluster, 2_000);
    }

    /** Like {@link #acceptBeforePrepare}, but D is unreachable during the whole change. */
    static Optional<String> unreachableJoiningReplica() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.plantStaleRow(D, "k", "ghost");
        cluster.lead(A);
        cluster.drop(ScriptedCluster.isolate(D));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C);
        return completeChangeAndRead(cluster, 2_000);
    }

    /** Completes the change if A reports it as synced. B then reads with D as the only other reachable voter. */
    private static Optional<String> completeChangeAndRead(ScriptedCluster cluster, long waitMillis) {
        for (int i = 0; i < waitMillis && !cluster.worker(A).hasSynced(); i++) {
            cluster.run(1);
        }
        if (!cluster.worker(A).hasSynced()) {
            return Optional.empty();
        }
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.change(cluster.config().completeChange(), B, B, C, D);
        cluster.lead(B);
        Future<OperationResponse> read = cluster.worker(B).get("k");
        cluster.run(300);
        boolean back = ScriptedWorker.valueOf(read).equals(Optional.of("ghost"));
        return back ? Optional.of("a purged value reappeared") : Optional.empty();
    }

    /**
     * B writes with C while A is unreachable. A change from A, B, C to A, D, E follows. A, D and E are three of five
     * replicas, but must not count as a quorum: none of them has the write.
     */
    static Optional<String> majorityOfTheUnion() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.drop(ScriptedCluster.isolate(A));
        Future<OperationResponse> written = cluster.leadAndPut(B, "k", "new");
        cluster.drop(message -> isOld(message.from()) || isOld(message.to()));
        PartitionConfig change = cluster.config().beginChange(WorkerSet.of(A, D, E));
        cluster.change(change, A, A, D, E);
        cluster.lead(A);
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(100);
        return cluster.violation().or(() -> checkStaleRead(written, read, "absent"));
    }

    /**
     * Leader B is cut off while the others change the replicas to A, B, D. The removed replica C drops its rows, and
     * restarts without a map. If C also dropped its promise and config, B and C could choose rows in the old epoch.
     */
    static Optional<String> forgottenPromise() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(B, "k", "old");
        cluster.drop(ScriptedCluster.isolate(B));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, C, D);
        cluster.lead(A);
        cluster.run(500);
        cluster.change(cluster.config().completeChange(), A, A, C, D);
        cluster.worker(A).put("k", "new");
        cluster.run(50);
        cluster.worker(C).switchOver(cluster.worker(C).startAnother());
        cluster.drop(message -> isNew(message.from()) || isNew(message.to()));
        Future<OperationResponse> written = cluster.worker(B).put("k", "newest");
        cluster.run(200);
        cluster.drop(message -> false);
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(100);
        return checkStaleRead(written, read, "new");
    }

    /**
     * D is synced for a change from A, B, C to A, B, D. A write then reaches only A and C. It must not be acknowledged,
     * because B and D are a quorum once the change is complete.
     */
    static Optional<String> writeOnOldVoters() {
        ScriptedCluster cluster = syncedChange();
        Future<OperationResponse> written = writeOnlyToAAndC(cluster);
        return checkStaleRead(written, completeChangeWithBAndD(cluster), "old");
    }

    /**
     * Like {@link #writeOnOldVoters}, but C takes over with A and D, and finds the write on A and C. No client may read
     * it before it has reached B or D.
     */
    static Optional<String> failoverWithRowOnOldVoters() {
        ScriptedCluster cluster = syncedChange();
        writeOnlyToAAndC(cluster);
        cluster.drop(ScriptedCluster.isolate(B)
                .or(message -> message.to() == D && message.isRequest(ReplicaRequest.Accept.class)));
        cluster.lead(C);
        Future<OperationResponse> first = cluster.worker(C).get("k");
        cluster.run(50);
        Future<OperationResponse> second = completeChangeWithBAndD(cluster);
        return ScriptedWorker.valueOf(first)
                .filter("new"::equals)
                .flatMap(read -> ScriptedWorker.valueOf(second))
                .filter("old"::equals)
                .map(read -> "a client has read new, and then old");
    }

    /**
     * D leads while it is joining. It renews its ballot in a new epoch, and so wipes its rows again. Its comparisons
     * are delayed, and D must not list its empty database meanwhile.
     */
    static Optional<String> wipedLeader() {
        ScriptedCluster cluster = syncedChange();

        cluster.lead(D);
        cluster.hold(message -> message.isRequest(ReplicaRequest.ListKeys.class));
        cluster.change(cluster.config().withNextEpoch(), D, A, B, C, D);
        Future<List<String>> list = cluster.worker(D).list(() -> {}, () -> {});
        cluster.run(50);
        return List.of().equals(list.result()) ? Optional.of("a list lacks an acknowledged write") : Optional.empty();
    }

    private static ScriptedCluster syncedChange() {
        ScriptedCluster cluster = SettledRowScenarios.withoutScrub();
        cluster.leadAndPut(A, "k", "old");
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        return cluster;
    }

    private static Future<OperationResponse> writeOnlyToAAndC(ScriptedCluster cluster) {
        cluster.drop(ScriptedCluster.isolate(B).or(ScriptedCluster.isolate(D)));
        Future<OperationResponse> written = cluster.worker(A).put("k", "new");
        cluster.run(10);
        cluster.worker(A).replica().resign("the script says so");
        return written;
    }

    /** Returns a read by the new leader B. */
    private static Future<OperationResponse> completeChangeWithBAndD(ScriptedCluster cluster) {
        cluster.drop(ScriptedCluster.isolate(A).or(ScriptedCluster.isolate(C)));
        cluster.change(cluster.config().completeChange(), B, B, D);
        Future<OperationResponse> read = cluster.worker(B).get("k");
        cluster.run(50);
        return read;
    }

    private static boolean isNew(int worker) {
        return worker == A || worker == D;
    }

    private static boolean isOld(int worker) {
        return worker == B || worker == C;
    }
}
