package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in the histories of keys. */
final class UndoMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "pages-skip-no-key: a list without copies forgets the deleted keys",
                    in("KeySpan").replace("after, withDeleted, millis);", "after, false, millis);")),
            Mutant.of(
                    "record-every-change: a new watermark forgets the history rules",
                    in("PartitionMetadata").replace("floor), sites, historyRules", "floor), sites, Bytes.EMPTY")),
            Mutant.of(
                    "record-every-change: a batch records only its first write",
                    in("WriteBatchApplier")
                            .insertBefore("history.afterOperation(", "changes > 1 ? before.history() :")),
            Mutant.of(
                    "record-every-change: a declined write is recorded",
                    in("HistoryRecorder").remove("|| after.fencingNumber() == before.fencingNumber()")),
            Mutant.of(
                    "record-every-change: an expiry is not recorded",
                    in("WriteBatchApplier").replace("history.afterExpiry(before, state)", "before.history()")),
            Mutant.of(
                    "install-history-rule-everywhere: a rule counts as enforced without all partitions",
                    in("PartitionMetadataUpdate")
                            .replace(
                                    "response.status() == Status.DONE",
                                    "response.isServed() || step instanceof Step.InstallHistoryRules")),
            Mutant.of(
                    "install-history-rule-everywhere: a leader does not wait for running writes",
                    Scenario.WRITE_DURING_RULE_CHANGE,
                    in("BackupRequestHandler").remove(".compose(chosen -> leader.cache().awaitRunningTasks())")),
            Mutant.of(
                    "new-history-needs-all-replicas: a quorum is enough for a new rule",
                    Scenario.WRITE_OF_FORMER_LEADER,
                    in("BackupRequestHandler").replace("rules.hasNewRule()", "false")),
            Mutant.of(
                    "accept-only-newer-history-rules: older rules replace newer rules",
                    Scenario.LATE_HISTORY_RULES,
                    in("HistoryRules").replace("version > decode(", "version != decode(")),
            Mutant.of(
                    "intent-holds-next-history: an intent starts a new history",
                    in("WriteBatchApplier").remove("next.state = next.state.withHistory(state.history());")),
            Mutant.of(
                    "intent-holds-next-history: an aborted transaction stays in the history",
                    in("IntentApplier")
                            .insertAfter(
                                    "next = Optional.of(tentative.toRow(answered).state());",
                                    "batch.adopt(batch.state().withoutRecentOperations()"
                                            + ".withHistory(next.get().history()), CommitInfo.NONE);")),
            Mutant.of(
                    "intent-holds-next-history: an intent from before the rule is not recorded",
                    Scenario.INTENT_BEFORE_HISTORY_RULE,
                    in("HistoryRecorder").replace("afterCommit(before, next)", "next.history()")),
            Mutant.of(
                    "age-from-replacement: a version ages from its own write",
                    Scenario.AGING_TOMBSTONE,
                    in("VersionList").replace("Math.min(1, entries.size() - 1)", "0")),
            Mutant.of(
                    "history-prevents-purge: a tombstone with a history is purged",
                    Scenario.AGING_TOMBSTONE,
                    in("TombstonePurge").replace("!tombstone.state().history().isEmpty()", "false")),
            revertMutant(
                    "revert-only-planned-state: a revert ignores a later change",
                    "present().state().fencingNumber() != revert.from() ||"),
            revertMutant("revert-only-planned-state: a revert ignores a present lock", "|| present().isLock()"),
            revertMutant(
                    "revert-only-planned-state: a revert ignores an earlier lock", "&& !wasLockSince(revert.to())"),
            revertMutant(
                    "revert-only-planned-state: a revert ignores the expiry", "&& !state.isExpired(wallClockMillis)"),
            Mutant.of(
                    "one-time-per-transaction: a key keeps the time of its intent",
                    in("IntentResolver").replace("other.stamp(), true, info", "other.stamp(), true")),
            Mutant.of(
                    "one-time-per-transaction: a transaction takes the time of its anchor",
                    in("TransactionAttempt")
                            .replace(
                                    "new CommitInfo(time,", "new CommitInfo(seen.get(claimed.get(0)).proposedTime(),")),
            Mutant.of(
                    "version-times-never-fall: a write ignores the time of the previous version",
                    Scenario.WRITE_AFTER_FASTER_CLOCK,
                    in("VersionList").replace("timeInOrder(next.time())", "next.time()")));

    private UndoMutants() {}

    private static Mutant revertMutant(String name, String check) {
        return Mutant.of(name, Scenario.FORBIDDEN_REVERTS, in("VersionList").remove(check));
    }
}
