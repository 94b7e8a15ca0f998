package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/** Schedules for mistakes that random ones meet too rarely. Each says what went wrong, if anything did. */
public enum Scenario {
    STALE_CONFIRMATION(Scenario::staleConfirmation),
    LATE_PROMISES(Scenario::latePromises),
    PAUSED_TRANSFER(Scenario::pausedTransfer),
    REPLACED_PROCESS(Scenario::replacedProcess),
    ACCEPT_BEFORE_PREPARE(Scenario::acceptBeforePrepare),
    PREPARE_BEFORE_ACCEPT(Scenario::prepareBeforeAccept),
    UNREACHABLE_JOINING_REPLICA(Scenario::unreachableJoiningReplica),
    MAJORITY_OF_THE_UNION(Scenario::majorityOfTheUnion),
    FORGOTTEN_PROMISE(Scenario::forgottenPromise);

    private final Supplier<Optional<String>> script;

    Scenario(Supplier<Optional<String>> script) {
        this.script = script;
    }

    /** Returns the violation, if there is one. */
    public Optional<String> run() {
        return script.get();
    }

    /**
     * A leads. A read asks B for confirmation, and C since B is late; they say yes, and the answers are late. B takes
     * over with C and writes. A second read comes to A: the late answers must not count for it.
     */
    private static Optional<String> staleConfirmation() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.worker(A).put("k", "old");
        cluster.run(50);
        cluster.hold(message -> message.isResponse(ReplicaResponse.Confirmed.class));
        cluster.worker(A).get("k");
        cluster.run(10);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(B);
        Future<OperationResponse> written = cluster.worker(B).put("k", "new");
        cluster.run(50);
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.release();
        return checkStaleRead(written, read, "old");
    }

    private static Optional<String> checkStaleRead(
            Future<OperationResponse> written, Future<OperationResponse> read, String old) {
        boolean stale =
                ScriptedWorker.isDone(written) && ScriptedWorker.valueOf(read).equals(Optional.of(old));
        return stale
                ? Optional.of("a read answered " + old + " after something newer was acknowledged")
                : Optional.empty();
    }

    /**
     * A leads, and has not noticed that B took over with C and wrote. Told of a new config it prepares again. The
     * promises, which name B's ballot, are late; that B goes by A's new ballot is no reason to answer a read.
     */
    private static Optional<String> latePromises() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(60_000));
        cluster.lead(A);
        cluster.worker(A).put("k", "old");
        cluster.run(50);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(B);
        Future<OperationResponse> written = cluster.worker(B).put("k", "new");
        cluster.run(50);
        cluster.drop(message -> false);
        cluster.hold(message -> message.isResponse(ReplicaResponse.Promised.class));
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.change(cluster.config().withNextEpoch(), A, A);
        return checkStaleRead(written, read, "old");
    }

    /**
     * A brings two partitions to D, which is slow, and so it rests after the first of two large rows. Meanwhile C takes
     * over, and writes the second one where it is not chosen: in its own store and in A's. A has not noticed, prepares
     * again for a new config, and must not go on with the fill, for it would bring D what C wrote.
     */
    private static Optional<String> pausedTransfer() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(60_000));
        String large = "v".repeat(200 << 10);
        cluster.lead(A);
        cluster.worker(A).put("first", large);
        cluster.worker(A).put("second", large);
        cluster.worker(A).put(1, "other", "v");
        cluster.run(50);
        cluster.hold(message -> message.from() == D && message.isResponse(ReplicaResponse.Accepted.class));
        cluster.changeBoth(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        cluster.release();
        cluster.drop(
                message -> message.from() == C && message.to() != A && message.isRequest(ReplicaRequest.Accept.class));
        cluster.lead(C);
        cluster.worker(C).put("second", "new");
        cluster.run(10);
        cluster.change(cluster.config().withNextEpoch(), A, A);
        cluster.run(1_000);
        return cluster.violation();
    }

    /**
     * A leads. B is frozen, and another process takes its database over; C and the new B choose something newer. Then
     * the old B, thawed, is asked by A whether it still goes by A's ballot.
     */
    private static Optional<String> replacedProcess() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.worker(A).put("k", "old");
        cluster.run(50);
        LaneReplicas frozen = cluster.worker(B).replica();
        LaneReplicas other = cluster.worker(B).startAnother();
        cluster.worker(B).switchOver(other);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(C);
        Future<OperationResponse> written = cluster.worker(C).put("k", "new");
        cluster.run(50);
        cluster.worker(B).switchOver(frozen);
        cluster.drop(ScriptedCluster.isolate(C));
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(50);
        return checkStaleRead(written, read, "old");
    }

    /**
     * D was a member once and still stores a value that has been purged since. It joins again; A's accept reaches it
     * before A's prepare. When it is a voter, a leader that reads from it must not find the value.
     */
    private static Optional<String> acceptBeforePrepare() {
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
     * The same, but A's prepare comes first, as it should. The change is completed before any comparison of digests has
     * found what D should not have.
     */
    private static Optional<String> prepareBeforeAccept() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.plantStaleRow(D, "k", "ghost");
        cluster.lead(A);
        cluster.drop(message -> message.to() == D && message.isRequest(ReplicaRequest.Digest.class));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        return completeChangeAndRead(cluster, 2_000);
    }

    /** The same, but D is away during the whole change. */
    private static Optional<String> unreachableJoiningReplica() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.plantStaleRow(D, "k", "ghost");
        cluster.lead(A);
        cluster.drop(ScriptedCluster.isolate(D));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C);
        return completeChangeAndRead(cluster, 2_000);
    }

    /** When A says that the change may be completed, it is; then B leads with D alone, and reads. */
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
        return back ? Optional.of("a value that was purged is back") : Optional.empty();
    }

    /**
     * B writes with C while A is away. Then A, D and E are three of the five members of a change from A, B, C to A, D,
     * E, but no quorum: not one of them knows of the write.
     */
    private static Optional<String> majorityOfTheUnion() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(B);
        Future<OperationResponse> written = cluster.worker(B).put("k", "new");
        cluster.run(50);
        cluster.drop(message -> isOld(message.from()) || isOld(message.to()));
        PartitionConfig change = cluster.config().beginChange(WorkerSet.of(A, D, E));
        cluster.change(change, A, A, D, E);
        cluster.lead(A);
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(100);
        return cluster.violation().or(() -> checkStaleRead(written, read, "absent"));
    }

    /**
     * B leads in the first epoch and is cut off from A and D, who change the replicas to A, B, D. C, a member no more,
     * drops its rows. If it drops its promise and config too, B and C can still choose by the first epoch.
     */
    private static Optional<String> forgottenPromise() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(B);
        cluster.worker(B).put("k", "old");
        cluster.run(50);
        cluster.drop(ScriptedCluster.isolate(B));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, C, D);
        cluster.lead(A);
        cluster.run(500);
        cluster.change(cluster.config().completeChange(), A, A, C, D);
        cluster.worker(A).put("k", "new");
        cluster.run(50);
        cluster.drop(message -> isNew(message.from()) || isNew(message.to()));
        Future<OperationResponse> written = cluster.worker(B).put("k", "newest");
        cluster.run(200);
        cluster.drop(message -> false);
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(100);
        return checkStaleRead(written, read, "new");
    }

    private static boolean isNew(int worker) {
        return worker == A || worker == D;
    }

    private static boolean isOld(int worker) {
        return worker == B || worker == C;
    }
}
