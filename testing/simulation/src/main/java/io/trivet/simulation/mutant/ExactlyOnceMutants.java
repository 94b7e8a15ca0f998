package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in leaders and gateways that break exactly-once writes, versions or ETags. */
final class ExactlyOnceMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "F2, F4: the decline of a retry is not recorded",
                    in("WriteBatchApplier").replace("if (!mayBeDuplicate)", "if (true)")),
            Mutant.of(
                    "F3: ids are looked up only for retries",
                    in("WriteBatchApplier")
                            .insertAfter("idempotency.check(", "mayBeDuplicate,")
                            .andIn("IdempotencyCheck")
                            .insertAfter("check(", "boolean mayBeDuplicate,")
                            .insertBefore("earlier.isPresent()", "mayBeDuplicate &&")
                            .insertBefore("!operation.id().isAbove(", "mayBeDuplicate &&")),
            Mutant.of(
                    "F5: a decline is returned before its batch is chosen",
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
                    "R7: a recorded decline raises the version",
                    in("WriteBatchApplier")
                            .insertBefore(
                                    "if (!state.isPresent()) { state = state.withWrittenAt(",
                                    "state = new KeyState(state.content(), state.etag(), state.version() + 1,"
                                            + " state.expiresAt(), state.writtenAt(),"
                                            + " state.clock(), state.recent());")),
            Mutant.of(
                    "F14: the stamp is used as the ETag",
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
                    "all writes of a batch share one ETag",
                    in("WriteBatchApplier")
                            .replace("stepBefore + changes + 1", "stepBefore + 1")
                            .replace(
                                    "new RowStamp(ballot, stepBefore + changes)",
                                    "new RowStamp(ballot, stepBefore + 1)")),
            Mutant.of(
                    "a purge forgets the fencing number",
                    in("PartitionMetadata").replace("Math.max(fencingNumber, state.fencingNumber())", "fencingNumber")),
            Mutant.of(
                    "a retry gets the current fencing number",
                    in("IdempotencyCheck")
                            .replace(
                                    "Done(reply)",
                                    "Done(new WriteReply(reply.kind(), reply.etag(), reply.version(),"
                                            + " reply.counter(), state.fencingNumber()))")),
            Mutant.of(
                    "R1: a new row does not inherit the purge watermark",
                    Scenario.RETRY_AFTER_PURGE,
                    in("WriteBatchApplier")
                            .insertAfter("idempotency.appendTo(", "stepBefore == 0 ? RecentOperations.NONE :")),
            Mutant.of(
                    "F4: a gateway returns the first decline", in("RetrySafety").replace("!reply.isDecline()", "true")),
            Mutant.of(
                    "a write gets a new id while the old one may be applied",
                    in("RetrySafety").replace("!hasClientId() && openAttempts.isEmpty()", "true")),
            Mutant.of(
                    "wrong clocks stop the transactions",
                    Scenario.INTENT_WITH_FUTURE_ID,
                    in("WriteBatchApplier").remove("tentative ? Optional.empty() :")),
            Mutant.of("a read ends as unknown", in("RetrySafety").remove("!operation.isRead() &&")));

    private ExactlyOnceMutants() {}
}
