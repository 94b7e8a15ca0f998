package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in transactions. */
final class TransactionMutants {

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "increment-within-bounds: an increment ignores its minimum",
                    in("WriteBatchApplier").replace("sum < increment.min()", "false")),
            Mutant.of(
                    "intent-blocks-key: a GET ignores an intent",
                    in("ChosenRow").replace("!isExpired() && intent().isEmpty()", "!isExpired()")),
            Mutant.of(
                    "intent-blocks-key: a single write ignores an intent",
                    unblocked("operation.action() instanceof Operation.Action.Put")),
            Mutant.of(
                    "intent-blocks-key: a transaction's read ignores an intent",
                    unblocked("operation.action() instanceof Inspect")),
            Mutant.of(
                    "intent-keeps-its-row: a value expires under an intent",
                    Scenario.EXPIRY_UNDER_INTENT,
                    in("KeyState")
                            .remove("&& intent().isEmpty()")
                            .andIn("KeyBatch")
                            .insertBefore("intent().ifPresent(intent ->", "writes.expireIfDue();")),
            Mutant.of(
                    "intent-keeps-its-row: a tombstone with an intent is purged",
                    in("ExpirySweep").remove("|| stored.dueAt() == KeyState.INTENT_DUE_AT")),
            Mutant.of(
                    "anchor-intent-first: an intent is confirmed before it is chosen",
                    in("KeyBatch")
                            .insertAfter(
                                    "respondIfRejected(pending);",
                                    "if (pending.operation().action() instanceof TransactionStep.WriteIntent)"
                                            + " pending.respond(pending.outcome());")),
            Mutant.of(
                    "name-intent-by-stamp: a step takes any intent for the one that it names",
                    in("IntentApplier").replace("intent.stamp().equals(stamp)", "true")),
            Mutant.of(
                    "name-intent-by-stamp: a decision takes any intent of its transaction",
                    in("IntentApplier")
                            .replace(
                                    "open = intentNamed(decide.intent())",
                                    "open = batch.state().intent().filter(any -> any.anchor().isEmpty()"
                                            + " && any.transaction().equals(operation.id()))"
                                            + ".or(() -> intentNamed(decide.intent()))")),
            Mutant.of(
                    "ask-anchor-before-dropping: a leader drops an intent without asking the anchor",
                    in("IntentResolver")
                            .insertBefore(
                                    "Intent.Name anchor =",
                                    "if (true) return runHere(new Resolve(intent.stamp(), false));")),
            Mutant.of(
                    "ask-anchor-before-dropping: a leader drops an intent that is committed",
                    in("IntentResolver").remove("&& ended.fate() != Fate.COMMITTING")),
            Mutant.of(
                    "ask-anchor-before-dropping: a gateway drops the intents of its commit",
                    in("TransactionAttempt").replace("ended.fate() != Fate.COMMITTING", "true")),
            Mutant.of(
                    "apply-anchor-last: the anchor is applied together with the other keys",
                    in("IntentResolver").replace("Future.join(others)", "Future.succeededFuture()")),
            Mutant.of(
                    "read-again-after-claims: keys without an intent are read only once",
                    in("TransactionAttempt").replace("inspected.size() > 1", "false")),
            Mutant.of(
                    "read-again-after-claims: the second read does not wait for the intents",
                    Scenario.SLOW_CLAIM,
                    in("TransactionAttempt")
                            .replace("Future.join(intents, first)", "first")
                            .insertBefore(".map(second -> {", ".compose(early -> intents.map(early))")),
            Mutant.of(
                    "compare-both-reads: the two reads cannot tell absent keys apart",
                    Scenario.ALTERNATING_KEYS,
                    in("IntentApplier")
                            .replace(
                                    "new Observed(state.fencingNumber(),",
                                    "new Observed(state.isPresent() ? state.fencingNumber() : 0,")),
            Mutant.of(
                    "read-again-after-claims: a read with intents does not check that they were still there",
                    Scenario.ALTERNATING_KEYS,
                    in("TransactionAttempt")
                            .replace(
                                    "confirmed = ended.fate() == Fate.REMOVED",
                                    "confirmed = !remembered || ended.fate() == Fate.REMOVED")),
            Mutant.of(
                    "anchor-remembers-decisions: the anchor does not check the id",
                    in("IntentApplier").replace("claim.checksId()", "false")),
            Mutant.of(
                    "anchor-remembers-decisions: the anchor accepts an id that is too old",
                    in("IntentApplier")
                            .replace("OperationId.max(stored.newestDroppedId(), newestPurgedId)", "newestPurgedId")),
            Mutant.of(
                    "anchor-remembers-decisions: the anchor ignores the purge watermark",
                    Scenario.PURGED_DECISION,
                    in("IntentApplier")
                            .replace(
                                    "OperationId.max(stored.newestDroppedId(), newestPurgedId)",
                                    "stored.newestDroppedId()")),
            Mutant.of(
                    "anchor-remembers-decisions: the purge watermark does not cover the decisions",
                    in("PartitionMetadata").replace("state.newestId()", "state.recent().newestId()")),
            Mutant.of(
                    "anchor-remembers-decisions: a decline is not remembered",
                    in("IntentApplier")
                            .replace(
                                    "decide.decision().ifPresent(",
                                    "decide.decision().filter(any -> decide.isCommit()).ifPresent(")),
            Mutant.of(
                    "commit-unknown-until-proven: an unanswered commit counts as not done",
                    in("StepSender").replace("return commit &&", "return false &&")),
            Mutant.of(
                    "commit-unknown-until-proven: a commit that the anchor may have forgotten counts as aborted",
                    Scenario.FORGOTTEN_COMMIT,
                    in("TransactionAttempt").replace("ended.fate() == Fate.FORGOTTEN", "false")),
            Mutant.of(
                    "commit-unknown-until-proven: the decision of another attempt confirms this one",
                    in("TransactionAttempt").replace("own.intent().equals(anchor.stamp())", "true")),
            Mutant.of(
                    "new-leader-loads-intents: a new leader does not load the intents",
                    in("NewLeaderVerification")
                            .replace("stored -> learn(stored.key())", "stored -> Future.succeededFuture()")),
            Mutant.of(
                    "name-grant-by-fencing-number: a condition holds for a later grant of its lease",
                    Scenario.DELAYED_ACQUISITION,
                    in("IntentApplier").replace("held.fencingNumber() == granted", "true")),
            Mutant.of(
                    "back-up-committed-intents: a backup keeps a key that a commit deletes",
                    in("CopiedIntents").replace("value.isEmpty() ? List.of(key) : List.of()", "List.of()")),
            Mutant.of(
                    "back-up-committed-intents: a backup drops all intents",
                    in("CopiedIntents").replace("if (applies &&", "if (false &&")),
            Mutant.of(
                    "back-up-committed-intents: a backup applies all intents",
                    in("CopiedIntents").replace("if (applies &&", "if (")),
            Mutant.of(
                    "back-up-committed-intents: a backup ignores anchors outside its prefix",
                    Scenario.ANCHOR_OUTSIDE_BACKUP,
                    in("BackupSession").replace("covers(other.key())", "false")));

    private TransactionMutants() {}

    private static SourcePatch unblocked(String test) {
        return in("IntentApplier").replace("return !repeated &&", "return !(" + test + ") && !repeated &&");
    }
}
