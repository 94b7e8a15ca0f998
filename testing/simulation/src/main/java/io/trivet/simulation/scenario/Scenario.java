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
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Scripted schedules for bugs that random schedules reach too rarely. */
public enum Scenario {
    STALE_CONFIRMATION(() -> staleConfirmation(false)),
    STALE_LOAD(() -> staleConfirmation(true)),
    LATE_PROMISES(Scenario::latePromises),
    PACKED_ROW(Scenario::packedRow),
    PAUSED_SYNC(Scenario::pausedSync),
    SETTLED_ORPHAN(SettledRowScenarios::settledOrphan),
    LEADER_MISSES_WRITES(SettledRowScenarios::leaderMissesWrites),
    UNVERIFIED_COMPARISON(SettledRowScenarios::unverifiedComparison),
    DAMAGED_LEADER(DamageScenarios::damagedLeader),
    KEY_IN_DOUBT(DamageScenarios::keyInDoubt),
    DOUBT_WITH_LATE_VOTER(DamageScenarios::doubtWithLateVoter),
    RESOLVED_DOUBT(DamageScenarios::resolvedDoubt),
    SYNC_FROM_DAMAGED_LEADER(() -> DamageScenarios.replacedVoter(ScriptedCluster.A)),
    LIST_AFTER_DAMAGE(() -> DamageScenarios.listAfterDamage(false)),
    LIST_AFTER_DAMAGE_AND_ELECTION(() -> DamageScenarios.listAfterDamage(true)),
    MISSED_WRITE_BEFORE_PURGE(DamageScenarios::missedWriteBeforePurge),
    REMOVED_WITNESS(DamageScenarios::removedWitness),
    MANY_KEYS_IN_DOUBT(DamageScenarios::manyKeysInDoubt),
    REPLACED_PROCESS(Scenario::replacedProcess),
    RECONNECTED_LANE(Scenario::reconnectedLane),
    RETRY_ON_FULL_DISKS(DiskScenarios::retryOnFullDisks),
    ACCEPT_BEFORE_PREPARE(Scenario::acceptBeforePrepare),
    PREPARE_BEFORE_ACCEPT(Scenario::prepareBeforeAccept),
    UNREACHABLE_JOINING_REPLICA(Scenario::unreachableJoiningReplica),
    MAJORITY_OF_THE_UNION(Scenario::majorityOfTheUnion),
    BACKUP_OF_OWN_ORPHAN(VerificationScenarios::backupOfOwnOrphan),
    ROW_ON_NEXT_VOTERS(VerificationScenarios::rowOnNextVoters),
    SYNC_OF_EARLIER_EPOCH(VerificationScenarios::syncOfEarlierEpoch),
    FORGOTTEN_PROMISE(Scenario::forgottenPromise),
    INTENT_WITH_FUTURE_ID(Scenario::intentWithFutureId),
    PURGED_FUTURE_ID(Scenario::purgedFutureId),
    LATE_OWN_ROW(ListScenarios::lateOwnRow),
    EARLY_OWN_ROW(ListScenarios::earlyOwnRow),
    RENEWAL_DURING_MARK(ListScenarios::renewalDuringMark),
    WRITE_DURING_SNAPSHOT_READ(ListScenarios::writeDuringSnapshotRead),
    FAILOVER_AFTER_MARK(ListScenarios::failoverAfterMark),
    ENDLESS_HOLDS(ListScenarios::endlessHolds),
    RENEWAL_DURING_HOLD(ListScenarios::renewalDuringHold),
    EXPIRY_DURING_HOLD(ListScenarios::expiryDuringHold),
    ESTIMATE_DURING_INTENT(ListScenarios::estimateDuringIntent),
    DELAYED_ACQUISITION(LockScenarios::delayedAcquisition),
    WRITE_DURING_RULE_CHANGE(() -> new UndoScenarios().writeDuringInstallation()),
    LATE_HISTORY_RULES(() -> new UndoScenarios().lateRules()),
    INTENT_BEFORE_HISTORY_RULE(() -> new UndoScenarios().intentBeforeRule()),
    AGING_TOMBSTONE(() -> new UndoScenarios().agingTombstone()),
    FORBIDDEN_REVERTS(() -> new UndoScenarios().forbiddenReverts()),
    WRITE_AFTER_FASTER_CLOCK(() -> new UndoScenarios().writeAfterFasterClock()),
    PULL_FROM_REPLACED_LEADER(SiteScenarios::replacedLeader),
    PULL_FROM_DAMAGED_LEADER(SiteScenarios::damagedLeader),
    SHARED_ROW_ONLY_IN_CACHE(SiteScenarios::rowOnlyInCache),
    WRITE_UNDER_PREVIOUS_PLAN(SiteScenarios::writeUnderPreviousPlan),
    COMMITTED_INTENT_IN_ROUND(SiteScenarios::committedIntent),
    PULL_FROM_UNVERIFIED_LEADER(SiteScenarios::unverifiedLeader),
    LATE_PAGE(() -> SiteScenarios.latePage(false)),
    PAGE_OF_PREVIOUS_PLAN(() -> SiteScenarios.latePage(true)),
    TOUCH_DURING_CONFLICT(RejoinScenarios::touchDuringConflict),
    RESTORED_WITH_SHARED_KEYS(RejoinScenarios::restoredWithSharedKeys),
    REMOVED_SITE_RETURNS(RejoinScenarios::removedSiteReturns),
    REMOVED_SITE_HAS_NEWEST_PLAN(RejoinScenarios::removedSiteHasNewestPlan),
    REMOVED_HOME_WRITES(RejoinScenarios::removedHomeWrites),
    ALL_SITES_RESTORED(RejoinScenarios::allSitesRestored),
    BACKUP_OF_INTERRUPTED_LEADER(BackupScenarios::interruptedLeader),
    UNCHOSEN_ROW_IN_BACKUP_PAGE(BackupScenarios::unchosenRowInPage),
    LATE_BACKUP_START(BackupScenarios::lateStart),
    WATCH_OF_INTERRUPTED_LEADER(WatchScenarios::interruptedLeader),
    WATCH_OF_UNVERIFIED_LEADER(WatchScenarios::unverifiedLeader),
    SCAN_OF_LATER_BALLOT(WatchScenarios::scanOfLaterBallot),
    WRITE_AFTER_SCAN(() -> WatchScenarios.writeAfterScan(false)),
    DROPPED_WRITE_AFTER_SCAN(() -> WatchScenarios.writeAfterScan(true)),
    ANCHOR_OUTSIDE_BACKUP(IntentScenarios::anchorOutsideBackup),
    EXPIRY_UNDER_INTENT(IntentScenarios::expiryUnderIntent),
    WRITES_BETWEEN_MARKS(ListScenarios::writesBetweenMarks),
    WRITES_AFTER_MARK(ListScenarios::writesAfterMark),
    ALTERNATING_KEYS(() -> new TransactionScenarios().alternatingKeys()),
    PURGED_DECISION(() -> new TransactionScenarios().purgedDecision()),
    FORGOTTEN_COMMIT(() -> new TransactionScenarios().forgottenCommit()),
    POLL_WITHOUT_NEW_PREFIX(() -> new WatchHubScenarios().pollWithoutNewPrefix()),
    RESUME_DURING_CATCH_UP(() -> new WatchHubScenarios().resumeDuringCatchUp());

    private final Supplier<Optional<String>> script;

    Scenario(Supplier<Optional<String>> script) {
        this.script = script;
    }

    /** Returns the violation, if there is one. */
    public Optional<String> run() {
        return script.get();
    }

    /**
     * Leader A confirms a read with B and C, but their responses are delayed. B becomes leader with C and writes. A
     * second read reaches A, and the delayed responses must not confirm it.
     */
    private static Optional<String> staleConfirmation(boolean byLoad) {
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

    private static Optional<String> checkStaleRead(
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
    private static Optional<String> latePromises() {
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
    private static Optional<String> packedRow() {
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
     * A copies two partitions to D. D does not answer for the second, so the first waits after one page. Meanwhile C
     * becomes leader and overwrites a row of the next page on A only, so the write is not chosen. A then renews
     * its ballot. It must not continue the old sync, which would copy C's unchosen row to D.
     */
    private static Optional<String> pausedSync() {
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
     * A leads. B is paused, and a new process takes over its database. C and the new B choose a newer row. The old B
     * then resumes, and must not confirm A's ballot.
     */
    private static Optional<String> replacedProcess() {
        return confirmWithOldMemory(new ScriptedCluster(), worker -> worker.switchOver(worker.startAnother()));
    }

    /** Like {@link #replacedProcess}, but B has locked its database, so only its own lane can raise the fence. */
    private static Optional<String> reconnectedLane() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.worker(B).reconnectWithLock();
        return confirmWithOldMemory(cluster, ScriptedWorker::reconnectWithLock);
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

    /**
     * D is a former replica and still stores a value that has been purged since. D joins again, and A's accept arrives
     * before A's prepare. Once D is a voter, no leader may find the old value.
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
     * Like {@link #acceptBeforePrepare}, but the prepare arrives first. The change completes before anti-entropy can
     * find the stale row.
     */
    private static Optional<String> prepareBeforeAccept() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.plantStaleRow(D, "k", "ghost");
        cluster.lead(A);
        cluster.drop(message -> message.to() == D && message.isRequest(ReplicaRequest.Digest.class));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        return completeChangeAndRead(cluster, 2_000);
    }

    /** Like {@link #acceptBeforePrepare}, but D is unreachable during the whole change. */
    private static Optional<String> unreachableJoiningReplica() {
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
    private static Optional<String> majorityOfTheUnion() {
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
    private static Optional<String> forgottenPromise() {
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

    /** A client with a fast clock deletes a key. If that tombstone is purged early, new keys inherit its id. */
    private static Optional<String> purgedFutureId() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(5_000));
        cluster.lead(A);
        long grace = cluster.settings().times().retention().purgeGraceMillis();
        cluster.worker(A).put("k", "v");
        cluster.worker(A).deleteWithIdAt(SimWallClock.START + cluster.time().now() + 2 * grace, "k");
        cluster.run(grace * 3 / 2);
        Future<OperationResponse> written = cluster.worker(A).put("new", "v");
        cluster.run(50);
        return ScriptedWorker.isDone(written) ? Optional.empty() : Optional.of("a correct id was rejected as too old");
    }

    /** Wrong clocks have left the ids of a transaction's anchor a day ahead. Its other key has the right time. */
    private static Optional<String> intentWithFutureId() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        Intent.Name anchor = new Intent.Name(Bytes.utf8("anchor"), RowStamp.NONE);
        TransactionStep claim = new TransactionStep.WriteIntent(
                1,
                10_000,
                Optional.of(anchor),
                Optional.of(new Operation.Action.Increment(1)),
                TransactionStep.Query.NOTHING);
        Future<OperationResponse> claimed = cluster.worker(A).execute(0, "k", claim, SimWallClock.START + 86_400_000);
        cluster.run(50);
        return claimed.succeeded() && claimed.result().outcome() instanceof StepReply.Observed
                ? Optional.empty()
                : Optional.of("a key has refused the id of its transaction");
    }

    private static boolean isNew(int worker) {
        return worker == A || worker == D;
    }

    private static boolean isOld(int worker) {
        return worker == B || worker == C;
    }
}
