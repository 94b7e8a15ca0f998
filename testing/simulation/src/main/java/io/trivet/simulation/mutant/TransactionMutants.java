package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in transactions. The ids name the rules in docs/internals/transactions.md. */
final class TransactionMutants {
    private static final int RARE = 20_000;

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "min: an increment ignores its minimum",
                    in("WriteBatchApplier").replace("sum < increment.min()", "false")),
            Mutant.of(
                    "T1: a GET ignores an intent",
                    in("ChosenRow").replace("!isExpired() && intent().isEmpty()", "!isExpired()")),
            Mutant.of(
                    "T1: a single write ignores an intent",
                    unblocked("operation.action() instanceof Operation.Action.Put")),
            Mutant.of("T1: a transaction's read ignores an intent", unblocked("operation.action() instanceof Inspect")),
            Mutant.of(
                    "T2: a value expires under an intent",
                    Scenario.EXPIRY_UNDER_INTENT,
                    in("KeyState")
                            .remove("&& intent().isEmpty()")
                            .andIn("KeyBatch")
                            .insertBefore("intent().ifPresent(intent ->", "writes.expireIfDue();")),
            Mutant.of(
                    "T2: a tombstone with an intent is purged",
                    in("ExpirySweep").remove("|| stored.dueAt() == KeyState.INTENT_DUE_AT")),
            Mutant.of(
                    "T3: an intent is confirmed before it is chosen",
                    in("KeyBatch")
                            .insertAfter(
                                    "respondIfRejected(pending);",
                                    "if (pending.operation().action() instanceof TransactionStep.WriteIntent)"
                                            + " pending.respond(pending.outcome());")),
            Mutant.of(
                    "T4: a step takes any intent for the one that it names",
                    in("IntentApplier").replace("intent.stamp().equals(stamp)", "true")),
            Mutant.of(
                    "T4: a decision takes any intent of its transaction",
                    in("IntentApplier")
                            .replace(
                                    "open = intentNamed(decide.intent())",
                                    "open = batch.state().intent().filter(any -> any.anchor().isEmpty()"
                                            + " && any.transaction().equals(operation.id()))"
                                            + ".or(() -> intentNamed(decide.intent()))")),
            Mutant.of(
                    "T5: a leader drops an intent without asking the anchor",
                    in("IntentResolver")
                            .insertBefore(
                                    "Intent.Name anchor =",
                                    "if (true) return runHere(new Resolve(intent.stamp(), false));")),
            Mutant.of(
                    "T5: a leader drops an intent that is committed",
                    in("IntentResolver").remove("&& ended.fate() != Fate.COMMITTING")),
            Mutant.of(
                    "T5: a gateway drops the intents of its commit",
                    in("TransactionAttempt").replace("ended.fate() != Fate.COMMITTING", "true")),
            Mutant.of(
                    "T6: the anchor is applied together with the other keys",
                    in("IntentResolver").replace("Future.join(others)", "Future.succeededFuture()")),
            Mutant.of(
                    "T7: keys without an intent are read only once",
                    in("TransactionAttempt").replace("inspected.size() > 1", "false")),
            Mutant.of(
                    "T7: the second read does not wait for the intents",
                    RARE,
                    in("TransactionAttempt")
                            .replace("Future.join(intents, first)", "first")
                            .insertBefore(".map(second -> {", ".compose(early -> intents.map(early))")),
            Mutant.of(
                    "T7: the two reads cannot tell absent keys apart",
                    Scenario.ALTERNATING_KEYS,
                    in("IntentApplier")
                            .replace(
                                    "new Observed(state.fencingNumber(),",
                                    "new Observed(state.isPresent() ? state.fencingNumber() : 0,")),
            Mutant.of(
                    "T7: a read with intents does not check that they were still there",
                    Scenario.ALTERNATING_KEYS,
                    in("TransactionAttempt")
                            .replace(
                                    "confirmed = ended.fate() == Fate.REMOVED",
                                    "confirmed = !remembered || ended.fate() == Fate.REMOVED")),
            Mutant.of(
                    "T8: the anchor does not check the id", in("IntentApplier").replace("claim.checksId()", "false")),
            Mutant.of(
                    "T8: the anchor accepts an id that is too old",
                    in("IntentApplier")
                            .replace("OperationId.max(stored.newestDroppedId(), newestPurgedId)", "newestPurgedId")),
            Mutant.of(
                    "T8: the anchor ignores the purge watermark",
                    Scenario.PURGED_DECISION,
                    in("IntentApplier")
                            .replace(
                                    "OperationId.max(stored.newestDroppedId(), newestPurgedId)",
                                    "stored.newestDroppedId()")),
            Mutant.of(
                    "T8: the purge watermark does not cover the decisions",
                    in("PartitionMetadata").replace("state.newestId()", "state.recent().newestId()")),
            Mutant.of(
                    "T8: a decline is not remembered",
                    in("IntentApplier")
                            .replace(
                                    "decide.decision().ifPresent(",
                                    "decide.decision().filter(any -> decide.isCommit()).ifPresent(")),
            Mutant.of(
                    "T9: an unanswered commit counts as not done",
                    in("StepSender").replace("return commit &&", "return false &&")),
            Mutant.of(
                    "T9: a commit that the anchor may have forgotten counts as aborted",
                    Scenario.FORGOTTEN_COMMIT,
                    in("TransactionAttempt").replace("ended.fate() == Fate.FORGOTTEN", "false")),
            Mutant.of(
                    "T9: the decision of another attempt confirms this one",
                    in("TransactionAttempt").replace("own.intent().equals(anchor.stamp())", "true")),
            Mutant.of(
                    "T10: a new leader does not load the intents",
                    in("NewLeaderVerification")
                            .replace("stored -> learn(stored.key())", "stored -> Future.succeededFuture()")),
            Mutant.of(
                    "T11: a condition holds for a later grant of its lease",
                    Scenario.DELAYED_ACQUISITION,
                    in("IntentApplier").replace("held.fencingNumber() == granted", "true")),
            Mutant.of("B5: a backup drops all intents", in("CopiedIntents").replace("if (applies &&", "if (false &&")),
            Mutant.of("B5: a backup applies all intents", in("CopiedIntents").replace("if (applies &&", "if (")),
            Mutant.of(
                    "B5: a backup ignores anchors outside its prefix",
                    Scenario.ANCHOR_OUTSIDE_BACKUP,
                    in("BackupSession").replace("covers(other.key())", "false")));

    private TransactionMutants() {}

    private static SourcePatch unblocked(String test) {
        return in("IntentApplier").replace("return !repeated &&", "return !(" + test + ") && !repeated &&");
    }
}
