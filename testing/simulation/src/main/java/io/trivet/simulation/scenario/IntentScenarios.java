package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;

import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Decision;
import io.trivet.core.data.Intent;
import io.trivet.core.data.Operation;
import io.trivet.core.data.TransactionStep;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link Scenario}s in which an intent stays for a long time. Scripted leaders cannot resolve other keys. */
final class IntentScenarios {
    private IntentScenarios() {}

    /** A transaction commits at its anchor, but its other key keeps the intent. A backup covers only that other key. */
    static Optional<String> anchorOutsideBackup() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, "other", "old");
        Intent.Name anchor = claimPut(cluster, "anchor", Optional.empty());
        Intent.Name other = claimPut(cluster, "other", Optional.of(anchor));
        commit(cluster, anchor, List.of(other));
        ScriptedBackup backup = new ScriptedBackup(cluster, A, "other", Step.Check.class);
        backup.resume();
        return backup.check(Map.of("other", "new"));
    }

    /**
     * A transaction replaces a value before its TTL ends, but commits afterwards. Its gateway repeats the claim in
     * between, which must not let the replaced value expire.
     */
    static Optional<String> expiryUnderIntent() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        run(cluster, "k", new Operation.Action.Put(Bytes.utf8("old"), "", 200));
        Intent.Name anchor = claimPut(cluster, "k", Optional.empty());
        ScriptedWatcher watcher = new ScriptedWatcher(cluster, A, "k");
        cluster.run(200);
        claimPut(cluster, "k", Optional.empty());
        watcher.poll(A);
        commit(cluster, anchor, List.of());
        watcher.poll(A);
        return watcher.values().contains(ScriptedWatcher.ABSENT)
                ? Optional.of("a watcher has seen the expiry of a value that was replaced in time")
                : watcher.checkHasSeen("new");
    }

    private static Intent.Name claimPut(ScriptedCluster cluster, String key, Optional<Intent.Name> anchor) {
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("new"), "", Operation.Action.NO_TTL);
        TransactionStep claim =
                new TransactionStep.WriteIntent(1, 10_000, anchor, Optional.of(put), TransactionStep.Query.NOTHING);
        StepReply.Observed claimed =
                (StepReply.Observed) run(cluster, key, claim).result().outcome();
        return new Intent.Name(Bytes.utf8(key), claimed.intent());
    }

    private static void commit(ScriptedCluster cluster, Intent.Name anchor, List<Intent.Name> others) {
        TransactionStep commit = new TransactionStep.Decide(anchor.stamp(), Optional.of(Decision.COMMITTED), others);
        run(cluster, anchor.key().text(), commit);
    }

    private static Future<OperationResponse> run(ScriptedCluster cluster, String key, Operation.Action action) {
        Future<OperationResponse> response = cluster.worker(A).execute(0, key, action);
        cluster.run(50);
        return response;
    }
}
