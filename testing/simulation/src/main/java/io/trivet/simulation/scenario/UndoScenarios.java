package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupRequestHandler;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Decision;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Row;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.history.VersionList;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Schedules for the histories of keys. */
final class UndoScenarios {
    private static final String KEY = "k";
    private static final int AGE_MILLIS = 400_000;
    private static final HistoryRule RULE = new HistoryRule(Bytes.utf8(KEY), 10, AGE_MILLIS, 0, AGE_MILLIS);

    private final ScriptedCluster cluster = new ScriptedCluster(ConsensusSettings.Maintenance.withoutCooldown(5_000));

    UndoScenarios() {
        cluster.leadAndPut(A, KEY, "1");
    }

    /** A write is on its way to the replicas while the rule is installed (rule install-history-rule-everywhere). */
    Optional<String> writeDuringInstallation() {
        cluster.hold(message -> message.request() instanceof ReplicaRequest.Accept accept
                && !accept.entries().get(0).key().isEmpty());
        Future<OperationResponse> write = cluster.worker(A).put(KEY, "2");
        cluster.run(5);
        boolean early = isDone(install(A, 1, RULE));
        cluster.release();
        return Optional.of("a write without a history was confirmed after the rule")
                .filter(text -> early && ScriptedWorker.isDone(write));
    }

    /**
     * A is cut off, and stores a write after B has installed a new rule. C then finds that write, and adopts it
     * (rule new-history-needs-all-replicas).
     */
    Optional<String> writeOfFormerLeader() {
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(B);
        HistoryRule newRule = new HistoryRule(RULE.prefix(), RULE.versions(), AGE_MILLIS, 0, 0);
        if (!isDone(install(B, 1, RULE))) {
            return Optional.of("a rule that is not new needs all replicas");
        }
        boolean enforced = isDone(install(B, 2, newRule));
        cluster.worker(A).put(KEY, "2");
        cluster.run(20);
        cluster.drop(ScriptedCluster.isolate(B));
        cluster.lead(C);
        Future<OperationResponse> read = cluster.worker(C).get(KEY);
        cluster.run(50);
        if (!ScriptedWorker.valueOf(read).equals(Optional.of("2"))) {
            return Optional.of("the scenario does not adopt the write");
        } else if (enforced) {
            return Optional.of("a write without a history began after the rule");
        }
        cluster.drop(message -> false);
        return isDone(install(C, 2, newRule))
                ? cluster.violation()
                : Optional.of("the rule is not installed, although all replicas are back");
    }

    /** The fencing floor has the same danger: A could still store a write with a low number. */
    Optional<String> floorBesideFormerLeader() {
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(B);
        BackupRequest.Step raise = new BackupRequest.Step.RaiseFencingFloor(1_000);
        if (isDone(send(B, raise))) {
            return Optional.of("the floor is raised, although a former leader can write below it");
        }
        cluster.worker(A).markAsDown();
        return isDone(send(B, raise)) ? cluster.violation() : Optional.of("a restore waits for a worker that is down");
    }

    /** The message of an earlier change arrives last (rule accept-only-newer-history-rules). */
    Optional<String> lateRules() {
        install(A, 2, RULE);
        install(A, 1);
        run(put("2", ""));
        return expect("[=1, =2]");
    }

    /** A transaction claims its key before the rule, and commits after it (rule intent-holds-next-history). */
    Optional<String> intentBeforeRule() {
        OperationOutcome claimed = run(new TransactionStep.WriteIntent(
                1, 10_000, Optional.empty(), Optional.of(put("2", "")), TransactionStep.Query.NOTHING));
        install(A, 1, RULE);
        run(new TransactionStep.Decide(
                ((StepReply.Observed) claimed).intent(), Optional.of(Decision.COMMITTED), List.of()));
        return expect("[=1, =2]");
    }

    /**
     * The oldest version of a deleted key ages, while a newer one is still needed (rules age-from-replacement and
     * history-prevents-purge).
     */
    Optional<String> agingTombstone() {
        install(A, 1, RULE);
        run(put("2", ""));
        cluster.run(AGE_MILLIS * 3 / 4);
        run(new Action.Delete());
        cluster.run(AGE_MILLIS * 3 / 4);
        return expect("[=2, deleted]").or(() -> {
            cluster.run(2 * AGE_MILLIS);
            return cluster.worker(A).storedRow(KEY).map(row -> "a tombstone outlives its history");
        });
    }

    /** None of these reverts may change the key (rule revert-only-planned-state). Fencing numbers count the writes. */
    Optional<String> forbiddenReverts() {
        install(A, 1, RULE);
        run(new Action.Put(Bytes.utf8("2"), "", 1_000));
        run(put("3", ""));
        cluster.run(1_000);
        run(new Action.Revert(2, 1));
        run(new Action.Revert(3, 2));
        run(put("4", "application/octet-stream;consul-session=" + new UUID(0, 1)));
        run(new Action.Revert(4, 1));
        run(put("5", ""));
        run(new Action.Revert(5, 4));
        run(new Action.Revert(5, 3));
        return expect("[=1, =2, =3, =4, =5]");
    }

    /**
     * A transaction gets its time from a leader whose clock is ahead, and a single write follows at once
     * (rule version-times-never-fall).
     */
    Optional<String> writeAfterFasterClock() {
        install(A, 1, RULE);
        StepReply.Observed claimed = (StepReply.Observed) run(new TransactionStep.WriteIntent(
                1, 10_000, Optional.empty(), Optional.of(put("2", "")), TransactionStep.Query.NOTHING));
        CommitInfo info = new CommitInfo(claimed.proposedTime() + 1_000, 1);
        run(new TransactionStep.Decide(claimed.intent(), Optional.of(Decision.COMMITTED), List.of(), info));
        run(put("3", ""));
        Row row = cluster.worker(A).storedRow(KEY).orElseThrow();
        long time = VersionList.of(row.state(), RULE, 0).present().time();
        return time < info.time() ? Optional.of("the history goes back in time") : expect("[=1, =2, =3]");
    }

    private Future<BackupResponse> install(int leader, long version, HistoryRule... rules) {
        return send(leader, new BackupRequest.Step.InstallHistoryRules(new HistoryRules(version, List.of(rules))));
    }

    private Future<BackupResponse> send(int leader, BackupRequest.Step step) {
        ScriptedWorker worker = cluster.worker(leader);
        Future<BackupResponse> response = new BackupRequestHandler(
                        worker.leader().leadership().env().scheduler(),
                        LimitRegistry.unread(),
                        () -> Optional.of(worker.replica()),
                        0)
                .handle(new BackupRequest(0, new UUID(0, 0), 0, 0, 0, step));
        cluster.run(20);
        return response;
    }

    private static boolean isDone(Future<BackupResponse> installation) {
        return installation.succeeded() && installation.result().status() == BackupResponse.Status.DONE;
    }

    private Optional<String> expect(String expected) {
        String found = ((OperationOutcome.Found) run(Action.Get.WITH_HISTORY))
                .row().stream()
                        .flatMap(row -> VersionList.of(row.state(), RULE, 0).entries().stream())
                        .map(entry -> entry.state().content())
                        .toList()
                        .toString();
        return found.equals(expected)
                ? cluster.violation()
                : Optional.of("the history is " + found + ", not " + expected);
    }

    private static Action put(String value, String mediaType) {
        return new Action.Put(Bytes.utf8(value), mediaType, Action.NO_TTL);
    }

    private OperationOutcome run(Action action) {
        Future<OperationResponse> response = cluster.worker(A).execute(0, KEY, action);
        cluster.run(50);
        return response.result().outcome();
    }
}
