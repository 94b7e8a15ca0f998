package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in leaders and gateways that break exactly-once writes, versions or ETags. */
final class ExactlyOnceMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "record-duplicate-declines: the decline of a retry is not recorded",
                    in("WriteBatchApplier").replace("if (!mayBeDuplicate)", "if (true)")),
            Mutant.of(
                    "check-every-attempt: ids are looked up only for retries",
                    in("WriteBatchApplier")
                            .insertAfter("idempotency.check(", "mayBeDuplicate,")
                            .andIn("IdempotencyCheck")
                            .insertAfter("check(", "boolean mayBeDuplicate,")
                            .insertBefore("earlier.isPresent()", "mayBeDuplicate &&")
                            .insertBefore("!operation.id().isAbove(", "mayBeDuplicate &&")),
            Mutant.of(
                    "reply-after-chosen: a decline is returned before its batch is chosen",
                    Scenario.DECLINE_IN_UNCHOSEN_BATCH,
                    in("KeyBatch")
                            .insertAfter("class KeyBatch {", "KeyContext context;")
                            .insertAfter("this.finished = context.finished();", "this.context = context;")
                            .insertAfter("respondIfRejected(pending);", """
                            if (writes.hasChanges() && !pending.request().mayBeDuplicate()
                                    && pending.outcome() instanceof OperationOutcome.Done d && d.reply().isDecline()) {
                                context.confirmation().request().onSuccess(confirmed -> pending.respond(d));
                            }""")),
            Mutant.of(
                    "reply-after-chosen: a write is confirmed before it is chosen",
                    in("KeyBatch").insertAfter("respondIfRejected(pending);", """
                            if (pending.outcome() instanceof OperationOutcome.Done d && !d.reply().isDecline()) {
                                pending.respond(d);
                            }""")),
            Mutant.of(
                    "declines-keep-the-version: a recorded decline raises the version",
                    in("WriteBatchApplier")
                            .insertBefore(
                                    "if (!state.isPresent()) { state = state.withWrittenAt(",
                                    "state = new KeyState(state.content(), state.etag(), state.version() + 1,"
                                            + " state.expiresAt(), state.writtenAt(),"
                                            + " state.clock(), state.recent());")),
            Mutant.of(
                    "one-etag-per-write: the stamp is used as the ETag",
                    in("ChosenRow")
                            .replace(
                                    "Row::state", "io.trivet.core.consensus.protocol.OperationOutcome::withStampAsEtag")
                            .andIn("OperationOutcome")
                            .replace(
                                    "state.withoutRecentOperations()",
                                    "withStampAsEtag(new Row(stamp, state)).withoutRecentOperations()")
                            .insertAfter("StepReply {", """
                                    static KeyState withStampAsEtag(Row r) {
                                        KeyState s = r.state();
                                        return new KeyState(s.content(), r.stamp(), s.version(), s.expiresAt(),
                                                s.writtenAt(), s.clock(), s.recent());
                                    }""")),
            Mutant.of(
                    "one-etag-per-write: all writes of a batch share one ETag",
                    in("WriteBatchApplier")
                            .replace("stepBefore + changes + 1", "stepBefore + 1")
                            .replace(
                                    "new RowStamp(ballot, stepBefore + changes)",
                                    "new RowStamp(ballot, stepBefore + 1)")),
            Mutant.of(
                    "fencing-numbers-only-rise: a purge forgets the fencing number",
                    in("PartitionMetadata").replace("Math.max(fencingNumber, state.fencingNumber())", "fencingNumber")),
            Mutant.of(
                    "replay-the-recorded-reply: a retry gets the current fencing number",
                    in("IdempotencyCheck")
                            .replace(
                                    "Done(reply)",
                                    "Done(new WriteReply(reply.kind(), reply.etag(), reply.version(),"
                                            + " reply.counter(), state.fencingNumber()))")),
            Mutant.of(
                    "reject-forgotten-operations: an operation that is too old is applied",
                    in("IdempotencyCheck").replace("!operation.id().isAbove(recent.newestDroppedId())", "false")),
            Mutant.of(
                    "inherit-the-watermark: a new row does not inherit the purge watermark",
                    Scenario.RETRY_AFTER_PURGE,
                    in("WriteBatchApplier")
                            .insertAfter("idempotency.appendTo(", "stepBefore == 0 ? RecentOperations.NONE :")),
            Mutant.of(
                    "hold-back-declines: a gateway returns the first decline",
                    in("RetrySafety").replace("!reply.isDecline()", "true")),
            Mutant.of(
                    "keep-id-while-open: a write gets a new id while the old one may be applied",
                    in("RetrySafety").replace("!hasClientId() && openAttempts.isEmpty()", "true")),
            Mutant.of(
                    "only-anchor-checks-id: wrong clocks stop the transactions",
                    Scenario.INTENT_WITH_FUTURE_ID,
                    in("WriteBatchApplier").remove("tentative ? Optional.empty() :")),
            Mutant.of(
                    "reads-are-never-unknown: a read ends as unknown",
                    in("RetrySafety").remove("!operation.isRead() &&")));

    private ExactlyOnceMutants() {}
}
