package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.DamageScenarios.RARE_MAINTENANCE;
import static io.trivet.simulation.scenario.DamageScenarios.REPAIR_MILLIS;
import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;

import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import java.util.Map;
import java.util.Optional;

/** The {@link Scenario}s in which a partition changes during its backup. */
final class BackupScenarios {
    private BackupScenarios() {}

    /**
     * Unnoticed by A, B leads and writes after the backup has copied A's page. A renews its ballot, and the backup
     * goes on before A has compared its rows.
     */
    static Optional<String> interruptedLeader() {
        ScriptedCluster cluster = withValue("old");
        ScriptedBackup backup = new ScriptedBackup(cluster, A, "", Step.TakeChanges.class);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.leadAndPut(B, "k", "new");
        cluster.drop(message -> false);
        cluster.stallVerifications();
        cluster.change(cluster.config().withNextEpoch(), A, A);
        backup.resume();
        cluster.dropOwn(request -> false);
        return backup.check(Map.of("k", "new"));
    }

    /** Unnoticed by A, B leads and writes after the backup has copied A's page, and before the backup's moment. */
    static Optional<String> replacedLeader() {
        ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
        cluster.leadAndPut(A, "k", "old");
        cluster.run(2 * REPAIR_MILLIS);
        ScriptedBackup backup = new ScriptedBackup(cluster, A, "", Step.Check.class);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.leadAndPut(B, "k", "new");
        backup.resume();
        backup.routeTo(B);
        cluster.run(5_000);
        return backup.check(Map.of("k", "new"));
    }

    /** A write starts after the backup, and before its page. Only A stores the write, so it is never chosen. */
    static Optional<String> unchosenRowInPage() {
        ScriptedCluster cluster = withValue("chosen");
        ScriptedBackup backup = new ScriptedBackup(cluster, A, "", Step.Copy.class);
        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(A).put("k", "unchosen");
        cluster.run(10);
        backup.resume();
        return backup.check(Map.of("k", "chosen"));
    }

    /** Such a write starts before the backup. */
    static Optional<String> unchosenRowBeforeStart() {
        ScriptedCluster cluster = withValue("chosen");
        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(A).put("k", "unchosen");
        cluster.run(10);
        ScriptedBackup backup = new ScriptedBackup(cluster, A, "", Step.Copy.class);
        backup.resume();
        return backup.check(Map.of("k", "chosen"));
    }

    /**
     * B does not lead when the first start arrives, so the backup copies A's page. B then leads and writes, and gets a
     * late duplicate of that start.
     */
    static Optional<String> lateStart() {
        ScriptedCluster cluster = withValue("old");
        ScriptedBackup backup = new ScriptedBackup(cluster, B, "", Step.Check.class);
        backup.routeTo(A);
        cluster.leadAndPut(B, "k", "new");
        backup.routeTo(B);
        backup.repeatFirstRequest(B);
        backup.resume();
        return backup.check(Map.of("k", "new"));
    }

    private static ScriptedCluster withValue(String value) {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, "k", value);
        cluster.run(500);
        return cluster;
    }
}
