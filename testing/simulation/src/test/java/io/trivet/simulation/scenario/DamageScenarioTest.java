package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.DamageScenarios.IN_DOUBT;
import static io.trivet.simulation.scenario.DamageScenarios.KEY;
import static io.trivet.simulation.scenario.DamageScenarios.RARE_MAINTENANCE;
import static io.trivet.simulation.scenario.DamageScenarios.REPAIR_MILLIS;
import static io.trivet.simulation.scenario.DamageScenarios.deleteAndPurgeAnotherKey;
import static io.trivet.simulation.scenario.DamageScenarios.expect;
import static io.trivet.simulation.scenario.DamageScenarios.expectBlamed;
import static io.trivet.simulation.scenario.DamageScenarios.expectRead;
import static io.trivet.simulation.scenario.DamageScenarios.forEach;
import static io.trivet.simulation.scenario.DamageScenarios.replaceC;
import static io.trivet.simulation.scenario.DamageScenarios.withDamage;
import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;
import static io.trivet.simulation.scenario.ScriptedCluster.isolate;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.backup.BackupResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.scenario.DamageScenarios.Damage;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The schedules with damage that no mutant needs. */
class DamageScenarioTest {
    /** Without C, the newer row counts if it cannot have been purged. */
    @Test
    void silentVoter() {
        assertPasses(forEach(
                damage -> {
                    ScriptedCluster cluster = withDamage(A, damage);
                    cluster.drop(isolate(C));
                    return expectRead(cluster, A, damage.value());
                },
                Damage.LOST,
                Damage.REVERTED,
                Damage.UNDELETED));
    }

    /** The doubt must end when C is back, although no client and no scrub gets to the key. */
    @Test
    void doubtWithReturningVoter() {
        ScriptedCluster cluster = withDamage(B, Damage.LOST_BELOW_WATERMARK);
        cluster.drop(isolate(C).and(message -> message.isRequest(ReplicaRequest.Read.class)));
        Optional<String> doubted = expectRead(cluster, B, IN_DOUBT);
        cluster.run(REPAIR_MILLIS);
        cluster.drop(message -> message.isRequest(ReplicaRequest.CheckRange.class));
        cluster.run(REPAIR_MILLIS);
        List<Bytes> left = cluster.worker(B).leader().cache().keysInDoubt();
        assertPasses(doubted.or(() -> expect(List.of(), left, "the keys in doubt")));
    }

    /** Of five voters, D and E are gone. A has lost the row, and B has an old one. A must keep the row of C. */
    @Test
    void twoDamagedVoters() {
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
        assertPasses(expectRead(cluster, A, "new"));
    }

    @Test
    void damagedFollower() {
        ScriptedCluster cluster = withDamage(B, Damage.REVERTED);
        cluster.run(REPAIR_MILLIS);
        assertPasses(expectBlamed(cluster, B).or(() -> expectRead(cluster, B, "new")));
    }

    /** The sync cannot fill D, so D lacks a settled row. That is not damage. */
    @Test
    void aScrubSkipsAJoiningReplica() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, KEY, "new");
        cluster.run(REPAIR_MILLIS);
        cluster.drop(message -> message.to() == D && message.isRequest(ReplicaRequest.Accept.class));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        Future<ScrubProgress> scrub = cluster.worker(A).leader().scrubNow(Bytes.EMPTY, false);
        cluster.run(REPAIR_MILLIS);
        assertTrue(scrub.succeeded() && scrub.result().rows() > 0, scrub::toString);
        assertPasses(expectBlamed(cluster));
    }

    /** B and C both miss a purge. That is not damage, and a later purge must remove their tombstones. */
    @Test
    void lostPurge() {
        ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
        long graceMillis = cluster.settings().times().retention().purgeGraceMillis();
        cluster.lead(A);
        cluster.worker(A).put(KEY, "old");
        cluster.worker(A).execute(0, KEY, new Operation.Action.Delete());
        cluster.drop(message -> message.isRequest(ReplicaRequest.Purge.class));
        cluster.run(graceMillis * 3 / 2);
        cluster.drop(message -> false);
        cluster.run(graceMillis * 2);
        assertPasses(expectBlamed(cluster)
                .or(() -> expect(Optional.empty(), cluster.worker(B).storedRow(KEY), "the row of B")));
    }

    /** B has a write that was never chosen, and has missed a write to a later key. A leads, and has not seen B yet. */
    private static ScriptedCluster withOrphan() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(B);
        cluster.worker(B).get(KEY);
        cluster.run(10);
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

    /** A was verified with C. Now only B answers, and its orphan looks like a row that A has lost. */
    @Test
    void orphanWithSilentVoter() {
        ScriptedCluster cluster = withOrphan();
        cluster.drop(isolate(C));
        assertPasses(expectRead(cluster, A, "unchosen")
                .or(() -> expectBlamed(cluster))
                .or(cluster::violation));
    }

    @Test
    void orphanWithReplacedVoter() {
        ScriptedCluster cluster = withOrphan();
        assertPasses(replaceC(cluster)
                .or(() -> expect(
                        cluster.worker(B).storedRow(KEY), cluster.worker(D).storedRow(KEY), "the row of D"))
                .or(cluster::violation));
    }

    @Test
    void syncWithDamagedWitness() {
        assertPasses(DamageScenarios.replacedVoter(B));
    }

    @Test
    void aBackupLearnsOfAKeyInDoubt() {
        ScriptedCluster cluster = withDamage(A, Damage.LOST_BELOW_WATERMARK);
        cluster.worker(C).markAsDown();
        cluster.drop(isolate(C));
        assertPasses(expectRead(cluster, A, IN_DOUBT));
        cluster.run(REPAIR_MILLIS);
        Future<BackupResponse> page = cluster.worker(A).backUpFirstPage();
        cluster.run(300);
        assertEquals(BackupResponse.Status.IN_DOUBT, page.result().status());
    }

    /** The only voter is lost when its sync has reached D, but no other joining replica. */
    private static ScriptedCluster recoveredFromJoining(int... joining) {
        ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
        cluster.change(cluster.config().recoverFrom(WorkerSet.of(A)), A, A, B, C);
        cluster.lead(A);
        cluster.worker(A).put(KEY, "new");
        deleteAndPurgeAnotherKey(cluster);
        cluster.drop(message -> message.to() != D && message.isRequest(ReplicaRequest.Accept.class));
        cluster.change(cluster.config().beginChange(WorkerSet.of(joining)), A, A, C, D, E);
        assertTrue(cluster.worker(D).storedRow(KEY).isPresent());
        cluster.drop(isolate(A));
        cluster.change(cluster.config().recoverFrom(WorkerSet.of(joining)), D, joining);
        return cluster;
    }

    @Test
    void anOperatorCanKeepTheRowOfOneOfTwoJoiningSurvivors() {
        ScriptedCluster cluster = recoveredFromJoining(D, E);
        assertPasses(expectRead(cluster, E, IN_DOUBT));
        cluster.worker(E).leader().scrubNow(Bytes.EMPTY, true);
        cluster.run(REPAIR_MILLIS);
        assertPasses(expectRead(cluster, E, "new"));
    }

    /** docs/reference/known-limits.md describes this loss. */
    @Test
    void twoJoiningSurvivorsOutvoteTheRowOfTheThird() {
        assertPasses(expectRead(recoveredFromJoining(C, D, E), D, "absent"));
    }

    private static void assertPasses(Optional<String> violation) {
        assertEquals(Optional.empty(), violation);
    }
}
