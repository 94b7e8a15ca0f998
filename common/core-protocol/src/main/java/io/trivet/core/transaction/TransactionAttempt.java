package io.trivet.core.transaction;

import io.trivet.core.consensus.protocol.StepReply.Ended;
import io.trivet.core.consensus.protocol.StepReply.Fate;
import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Decision;
import io.trivet.core.data.Intent;
import io.trivet.core.data.Row;
import io.trivet.core.data.StoredDecision;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.data.TransactionStep.Decide;
import io.trivet.core.data.TransactionStep.Inspect;
import io.trivet.core.data.TransactionStep.Query;
import io.trivet.core.data.TransactionStep.Resolve;
import io.trivet.core.data.TransactionStep.WriteIntent;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.GatewayResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the four steps of a transaction once.
 *
 * <ol>
 *   <li>Write the anchor's intent.
 *   <li>Write the other intents, and read the remaining keys.
 *   <li>Read the remaining keys again.
 *   <li>Send the decision to the anchor, whose leader then applies the intents.
 * </ol>
 *
 * <p>The transaction takes effect between steps 2 and 3. At that moment, all intents exist and all reads are valid.
 */
final class TransactionAttempt {
    private final TransactionPlan plan;
    private final StepSender steps;
    private final Options options;
    private final List<Bytes> claimed;
    private final List<Bytes> inspected;
    private final Map<Bytes, Observed> seen = new HashMap<>();
    private boolean readsChanged;

    /**
     * @param number counts the attempts from 1
     * @param nonce a random number; see {@link Intent#attempt}
     * @param claimsAllKeys whether keys that are only read get intents too
     */
    record Options(int number, long nonce, int patienceMillis, boolean claimsAllKeys) {}

    TransactionAttempt(TransactionPlan plan, StepSender steps, Options options) {
        this.plan = plan;
        this.steps = steps;
        this.options = options;
        this.claimed = new ArrayList<>(plan.writtenKeys());
        this.inspected = new ArrayList<>();
        (options.claimsAllKeys ? claimed : inspected).addAll(plan.unwrittenKeys());
    }

    /** Returns empty if this attempt has certainly changed nothing, and another one should follow. */
    Future<Optional<TransactionOutcome>> run() {
        if (!plan.storedLimit().measuresTotal()) {
            return runSteps();
        }
        return steps.refuseIfTooLarge(claimed)
                .compose(refusal -> refusal.isPresent() ? Future.succeededFuture(refusal) : runSteps());
    }

    private Future<Optional<TransactionOutcome>> runSteps() {
        if (claimed.isEmpty()) {
            return observeOtherKeys(Optional.empty()).map(decision -> decision.map(this::result));
        }
        Bytes anchor = claimed.get(0);
        return steps.send(anchor, writeIntent(anchor, Optional.empty())).compose(first -> {
            if (first instanceof GatewayResult.Done earlier) {
                return replay(earlier.reply()).map(Optional::of);
            }
            seen.put(anchor, StepSender.outcome(first, Observed.class));
            // The other intents name the anchor's intent, so it must be chosen before them (rule anchor-intent-first).
            return observeOtherKeys(Optional.of(nameAt(anchor)))
                    // An abort frees the claimed keys before their patience ends.
                    .onFailure(unserved -> {
                        steps.allowLateAbort();
                        decide(Optional.empty());
                    })
                    .compose(this::decide);
        });
    }

    /** Whether a key without an intent has changed between its two reads. */
    boolean haveReadsChanged() {
        return readsChanged;
    }

    private TransactionStep writeIntent(Bytes key, Optional<Intent.Name> anchor) {
        int maxStoredBytes = plan.storedLimit().bytesPerKey();
        return new WriteIntent(
                options.nonce, options.patienceMillis, anchor, plan.write(key), plan.query(key), maxStoredBytes);
    }

    private Intent.Name nameAt(Bytes key) {
        return new Intent.Name(key, seen.get(key).intent());
    }

    private List<Bytes> otherClaimedKeys() {
        return claimed.subList(Math.min(1, claimed.size()), claimed.size());
    }

    /** Steps 2 and 3. A single key needs no first read, because the transaction can take effect at its only read. */
    private Future<Optional<Decision>> observeOtherKeys(Optional<Intent.Name> anchor) {
        Map<Bytes, Observed> before = new HashMap<>();
        Future<Void> intents = steps.observe(otherClaimedKeys(), key -> writeIntent(key, anchor), seen);
        Future<Void> first = steps.observe(
                inspected.size() > 1 ? inspected : List.of(),
                key -> new Inspect(Query.NOTHING, anchor.isPresent()),
                before);
        return Future.join(intents, first)
                .compose(
                        both -> steps.observe(inspected, key -> new Inspect(plan.query(key), anchor.isPresent()), seen))
                .map(second -> {
                    readsChanged = before.keySet().stream().anyMatch(key -> isChanged(before.get(key), seen.get(key)));
                    return readsChanged ? Optional.empty() : plan.decision(seen);
                });
    }

    /** ETags would miss a key that is created and deleted between the reads (rule compare-both-reads). */
    private static boolean isChanged(Observed first, Observed second) {
        return first.fencingNumber() != second.fencingNumber();
    }

    /** Step 4. A transaction without writes aborts. If that removes its anchor, all its intents were still there. */
    private Future<Optional<TransactionOutcome>> decide(Optional<Decision> decision) {
        Intent.Name anchor = nameAt(claimed.get(0));
        List<Intent.Name> others = otherClaimedKeys().stream()
                .filter(seen::containsKey)
                .map(this::nameAt)
                .toList();
        // The gateway may repeat the transaction with a higher limit, so the anchor must not remember this one.
        boolean remembered = plan.write(anchor.key()).isPresent()
                && decision.filter(known -> known.kind() != Decision.Kind.RESULT_TOO_LARGE)
                        .isPresent();
        Decide decide =
                remembered ? new Decide(anchor.stamp(), decision, others, commitInfo()) : Decide.abort(anchor.stamp());
        return steps.send(anchor.key(), decide).map(answer -> {
            Ended ended = StepSender.outcome(answer, Ended.class);
            if (ended.fate() != Fate.COMMITTING) {
                // If this fails, the leaders drop the intents after their patience.
                steps.inGroups(
                        others.stream().map(Intent.Name::key).toList(),
                        key -> steps.send(key, new Resolve(seen.get(key).intent(), false))
                                .otherwiseEmpty());
            }
            if (ended.fate() == Fate.FORGOTTEN && decide.isCommit()) {
                return Optional.of(new TransactionOutcome.Undecided(new GatewayResult.Unknown(steps.id())));
            }
            // Another attempt's decision does not confirm what this one has seen (rule commit-unknown-until-proven).
            boolean confirmed = ended.fate() == Fate.REMOVED
                    || remembered
                            && ended.decision()
                                    .filter(own -> own.intent().equals(anchor.stamp()))
                                    .isPresent();
            return decision.filter(any -> confirmed).map(this::result);
        });
    }

    /** Intents block their keys, so the latest proposed time fits every key's order (rule one-time-per-transaction). */
    private CommitInfo commitInfo() {
        long time =
                seen.values().stream().mapToLong(Observed::proposedTime).max().orElseThrow();
        long changedKeys = replies(Decision.COMMITTED).values().stream()
                .filter(reply -> !reply.isDecline())
                .count();
        return time == CommitInfo.NO_TIME ? CommitInfo.NONE : new CommitInfo(time, (int) changedKeys);
    }

    private TransactionOutcome result(Decision decision) {
        Map<Bytes, Row> reads = new HashMap<>();
        if (decision.kind() != Decision.Kind.RESULT_TOO_LARGE) {
            seen.forEach((key, observed) -> observed.row().ifPresent(row -> reads.put(key, row)));
        }
        return new TransactionOutcome.Decided(steps.id(), decision, reads, replies(decision), false, options.number);
    }

    private Map<Bytes, WriteReply> replies(Decision decision) {
        Map<Bytes, WriteReply> replies = new HashMap<>();
        for (Bytes key : decision.isCommitted() ? plan.writtenKeys() : List.<Bytes>of()) {
            Optional.ofNullable(seen.get(key)).flatMap(Observed::reply).ifPresent(reply -> replies.put(key, reply));
        }
        return replies;
    }

    /** The decision is certain, so a key that does not answer only leaves its result out. */
    private Future<TransactionOutcome> replay(WriteReply recorded) {
        if (recorded.kind() == WriteReply.Kind.ANOTHER_REQUEST) {
            return Future.succeededFuture(new TransactionOutcome.IdReused(steps.id()));
        }
        Decision decision = StoredDecision.of(recorded).decision();
        return steps.observe(
                        decision.isCommitted() ? plan.writtenKeys() : List.of(),
                        key -> new Inspect(Query.NOTHING, false),
                        seen)
                .transform(any -> Future.succeededFuture(new TransactionOutcome.Decided(
                        steps.id(), decision, Map.of(), replies(decision), true, options.number)));
    }
}
