package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;
import static io.trivet.simulation.scenario.ScriptedCluster.isolate;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** The {@link Scenario}s in which a repair must tell a damaged replica from an orphan or a lost purge. */
final class DamageScenarios {
    private static final String KEY = "k";
    private static final long REPAIR_MILLIS = 3_000;

    enum Damage {
        LOST,
        REVERTED,
        /** The lost write is a delete. */
        UNDELETED
    }

    private DamageScenarios() {}

    /** All replicas settle two writes. Then the disk of one worker loses the second write, or both. */
    private static ScriptedCluster withDamage(int worker, Damage damage) {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.worker(A).put(KEY, "old");
        cluster.run(50);
        Optional<Row> old = cluster.worker(worker).storedRow(KEY);
        if (damage == Damage.UNDELETED) {
            cluster.worker(A).execute(0, KEY, new Operation.Action.Delete());
        } else {
            cluster.worker(A).put(KEY, "new");
        }
        cluster.run(REPAIR_MILLIS);
        cluster.worker(worker).damage(KEY, damage == Damage.LOST ? Optional.empty() : old);
        return cluster;
    }

    /** A must resign instead of spreading its damage. If it has to lead again, it must no longer trust its rows. */
    static Optional<String> damagedLeader(Damage damage) {
        ScriptedCluster cluster = withDamage(A, damage);
        cluster.lead(A);
        cluster.run(REPAIR_MILLIS);
        boolean resigned = cluster.worker(A).replica().activeLeader(0).isEmpty();
        cluster.worker(A).restart();
        return expectRead(cluster, A, damage == Damage.UNDELETED ? "absent" : "new")
                .or(() -> expect(true, resigned, "A has resigned"))
                .or(() -> expectReports(cluster, "differs in k", "lost k"));
    }

    /** Without C, A cannot tell whether the row of B is an orphan. It must change nothing until C is back. */
    static Optional<String> silentVoter() {
        ScriptedCluster cluster = withDamage(A, Damage.LOST);
        Optional<Row> good = cluster.worker(B).storedRow(KEY);
        cluster.drop(isolate(C));
        cluster.lead(A);
        cluster.run(REPAIR_MILLIS);
        Optional<Row> meanwhile = cluster.worker(B).storedRow(KEY);
        cluster.drop(message -> false);
        cluster.run(REPAIR_MILLIS);
        return expect(good, meanwhile, "the row of B").or(() -> expectRead(cluster, A, "new"));
    }

    /** C never returns, and A fills D. The row must survive, although only B has it. */
    static Optional<String> replacedVoter() {
        ScriptedCluster cluster = withDamage(A, Damage.LOST);
        return replaceC(cluster).or(() -> expectRead(cluster, A, "new"));
    }

    /** Of five voters, D and E are gone. A has lost the row, and B has an old one. A must keep the row of C. */
    static Optional<String> twoRowsInDoubt() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.worker(A).put(KEY, "old");
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, C, D, E)), A, A, B, C, D, E);
        cluster.change(cluster.config().completeChange(), A, A, B, C, D, E);
        Optional<Row> old = cluster.worker(B).storedRow(KEY);
        cluster.worker(A).put(KEY, "new");
        cluster.run(REPAIR_MILLIS);
        cluster.worker(A).damage(KEY, Optional.empty());
        cluster.worker(B).damage(KEY, old);
        cluster.drop(isolate(D).or(isolate(E)));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, C)), A, A, B, C);
        cluster.run(REPAIR_MILLIS);
        return expectRead(cluster, A, "new");
    }

    static Optional<String> damagedFollower() {
        ScriptedCluster cluster = withDamage(B, Damage.REVERTED);
        cluster.run(REPAIR_MILLIS);
        return expectReports(cluster, "differs in k").or(() -> expectRead(cluster, B, "new"));
    }

    /** B and C both miss a purge. That is not damage, and a later purge must remove their tombstones. */
    static Optional<String> lostPurge() {
        ScriptedCluster cluster = new ScriptedCluster(ConsensusSettings.Maintenance.withoutCooldown(1_000));
        long graceMillis = cluster.settings().times().retention().purgeGraceMillis();
        cluster.lead(A);
        cluster.worker(A).put(KEY, "old");
        cluster.worker(A).execute(0, KEY, new Operation.Action.Delete());
        cluster.drop(message -> message.isRequest(ReplicaRequest.Purge.class));
        cluster.run(graceMillis * 3 / 2);
        cluster.drop(message -> false);
        cluster.run(graceMillis * 2);
        return expectReports(cluster)
                .or(() -> expect(Optional.empty(), cluster.worker(B).storedRow(KEY), "the row of B"));
    }

    /** B has a write that was never chosen, and has missed a write to a later key. A leads, and has not seen B yet. */
    private static ScriptedCluster withOrphan() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(B);
        cluster.drop(isolate(B));
        cluster.worker(B).put(KEY, "unchosen");
        cluster.run(10);
        cluster.worker(B).restart();
        cluster.lead(C);
        cluster.worker(C).put("later", "v");
        cluster.run(50);
        cluster.lead(A);
        return cluster;
    }

    /** While C does not answer reads, the orphan must neither be settled nor block other repairs. */
    static Optional<String> orphanInDoubt() {
        ScriptedCluster cluster = withOrphan();
        cluster.drop(message -> message.to() == C && message.isRequest(ReplicaRequest.Read.class));
        cluster.run(REPAIR_MILLIS);
        boolean repaired = cluster.worker(B).storedRow("later").isPresent();
        cluster.drop(message -> false);
        cluster.run(REPAIR_MILLIS);
        return expect(true, repaired, "B has got the later key")
                .or(() -> expectReports(cluster))
                .or(() -> expectRead(cluster, B, "absent"));
    }

    static Optional<String> orphanWithReplacedVoter() {
        ScriptedCluster cluster = withOrphan();
        return replaceC(cluster)
                .or(() -> expect(
                        cluster.worker(B).storedRow(KEY), cluster.worker(D).storedRow(KEY), "the row of D"))
                .or(cluster::violation);
    }

    /** Completes the change as soon as A allows it, before a scrub can run. */
    private static Optional<String> replaceC(ScriptedCluster cluster) {
        cluster.drop(isolate(C).or(isolate(D)));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, D);
        cluster.drop(isolate(C));
        for (int i = 0; i < REPAIR_MILLIS && !cluster.worker(A).hasSynced(); i++) {
            cluster.run(1);
        }
        cluster.change(cluster.config().completeChange(), A, A, B, D);
        cluster.run(REPAIR_MILLIS);
        return expect(true, cluster.worker(A).hasSynced(), "A has filled D");
    }

    private static Optional<String> expectRead(ScriptedCluster cluster, int leader, String value) {
        cluster.lead(leader);
        Future<OperationResponse> read = cluster.worker(leader).get(KEY);
        cluster.run(50);
        return expect(Optional.of(value), ScriptedWorker.valueOf(read), "the read");
    }

    private static Optional<String> expectReports(ScriptedCluster cluster, String... reports) {
        return expect(List.of(reports), cluster.worker(A).damageReports(), "the reports of A");
    }

    private static <T> Optional<String> expect(T expected, T actual, String subject) {
        return expected.equals(actual)
                ? Optional.empty()
                : Optional.of(subject + ": expected " + expected + ", but found " + actual);
    }
}
