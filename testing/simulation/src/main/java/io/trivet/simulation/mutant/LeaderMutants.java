package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in how leaders learn, repair, confirm, renew their ballot and purge. */
final class LeaderMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "quorum-promises-first: one promise elects a leader",
                    in("Proposer").replace("isQuorum(WorkerSet.copyOf(previous.keySet()))", "!previous.isEmpty()")),
            Mutant.of(
                    "learn-from-quorum: a leader trusts a row that no quorum stores",
                    in("KeyLearner").replace("proposer.isQuorum(storing)", "true")),
            Mutant.of(
                    "restamp-before-use: an unchosen row is sent with its old stamp",
                    in("KeyLearner")
                            .insertBefore("row.withBallot(", "storing.contains(leadership.env().self()) ? row :")),
            Mutant.of(
                    "finish-every-write: a restamp is abandoned halfway",
                    in("KeyLearner")
                            .replace("return queue.propose(row.withBallot(proposer.ballot()), \"restamp\");", """
                            var done = io.vertx.core.Promise.<Void>promise();
                            queue.propose(row.withBallot(proposer.ballot()), "restamp")
                                    .onSuccess(done::tryComplete).onFailure(done::tryFail);
                            leadership.env().scheduler().schedule(12, () -> {
                                if (!done.future().isComplete()) {
                                    new KeyLearner(context, cache, queue).learn()
                                            .onComplete(r -> done.tryComplete());
                                }
                            });
                            return done.future();""")),
            Mutant.of(
                    "repair-lagging-replicas: lagging replicas are not repaired",
                    in("KeyRepair").replace("queue.chosenRow().isSameAs(stored)", "true")),
            Mutant.of(
                    "one-task-per-key: a repair runs outside the key's queue",
                    6_000,
                    in("KeyRepair").insertAfter("repair(Bytes key) { KeyQueue queue = cache.get(key);", """
                            if (true) return queue.chosenRow().isKnown()
                                    ? read(key).compose(stored -> reconcile(queue, stored))
                                    : Future.succeededFuture();""")),
            Mutant.of(
                    "read-again-before-repair: a repair acts on an outdated read",
                    8_000,
                    in("KeyRepair")
                            .insertAfter("repair(Bytes key) { KeyQueue queue = cache.get(key);", """
                            if (true) return read(key).onSuccess(stored -> proposer.env().scheduler().schedule(150,
                                    () -> queue.enqueue(() -> queue.ensureKnown()
                                            .compose(v -> reconcile(queue, stored))))).mapEmpty();""")
                            .replace(
                                    "return queue.overwriteOrphan();",
                                    "queue.chosenRow().restore(stored, false); return queue.overwriteOrphan();")),
            Mutant.of(
                    "evict-only-stored-keys: a key is evicted while a write is pending",
                    in("KeyCache").replace("!isMetadata && queue.isIdle()", "!isMetadata")),
            Mutant.of(
                    "evict-only-stored-keys: a key is evicted before it is stored locally",
                    4_000,
                    in("KeyCache").replace("queue.chosenRow().isClean()", "true")),
            Mutant.of(
                    "confirm-every-read: a read is not confirmed",
                    in("ReadConfirmation")
                            .insertBefore("if (!requested) {", "if (true) return Future.succeededFuture();")),
            Mutant.of(
                    "confirm-every-read: a read relies on a load that is in flight",
                    Scenario.STALE_LOAD,
                    in("KeyQueue").replace("!chosenRow.isKnown() && !hasTasks()", "!chosenRow.isKnown()")),
            Mutant.of(
                    "confirm-every-read: a read joins a confirmation that is in flight",
                    Scenario.STALE_CONFIRMATION,
                    in("ReadConfirmation")
                            .insertBefore(
                                    "if (!requested) {",
                                    "if (!inFlight.isEmpty()) return inFlight.iterator().next().future();")),
            Mutant.of(
                    "confirm-every-read: a read is confirmed during a ballot renewal",
                    Scenario.LATE_PROMISES,
                    in("ReadConfirmation").remove("|| leadership.isPaused()")),
            Mutant.of(
                    "keep-cache-only-if-uninterrupted: a ballot renewal ignores leaders in between",
                    Scenario.PACKED_ROW,
                    in("BallotRenewal").remove("&& own && proposer.isQuorum(uninterrupted)")),
            Mutant.of(
                    "keep-cache-only-if-uninterrupted: a joining leader keeps its cache after wiping",
                    Scenario.WIPED_LEADER,
                    in("BallotRenewal").remove("!wiped &&")),
            Mutant.of(
                    "keep-cache-only-if-uninterrupted: packed rows survive a cache invalidation",
                    Scenario.PACKED_ROW,
                    in("KeyCache").remove("packed.clear();")),
            Mutant.of(
                    "sync-under-one-ballot: a sync continues under the next ballot",
                    Scenario.PAUSED_SYNC,
                    in("JoiningReplicaSync")
                            .replace("copyPage(proposer,", "copyPage(leadership.proposer(),")
                            .andIn("ScanThrottle")
                            .replace("hasEnded.getAsBoolean()", "false")),
            Mutant.of(
                    "learn-rows-of-this-epoch: a verification without a joint quorum trusts the rows of its epoch",
                    Scenario.FAILOVER_WITH_ROW_ON_OLD_VOTERS,
                    in("NewLeaderVerification").replace("epoch = proposer.config().epoch()", "epoch = -1")),
            Mutant.of(
                    "learn-rows-of-this-epoch: a verification without a joint quorum ignores the joining replicas",
                    Scenario.ROW_ON_NEXT_VOTERS,
                    in("NewLeaderVerification").replace("answered.minus(filled)", "WorkerSet.empty()")),
            Mutant.of(
                    "watermark-before-purge: a purge does not raise the watermark",
                    in("TombstonePurge")
                            .insertAfter(
                                    "raiseWatermark(Row tombstone) {", "if (true) return Future.succeededFuture();")),
            Mutant.of(
                    "future-id-postpones-purge: a purge does not wait for an id from the future",
                    Scenario.PURGED_FUTURE_ID,
                    in("TombstonePurge").remove("hasIdFromTheFuture(metadata) ||")),
            Mutant.of(
                    "future-id-postpones-purge: wrong clocks stop the purges",
                    Scenario.FUTURE_WATERMARK,
                    in("TombstonePurge").remove("!isWatermarkAhead &&")),
            Mutant.of(
                    "purge-only-if-everywhere: a purge needs only a quorum",
                    6_000,
                    in("TombstonePurge")
                            .replace(
                                    "answered.containsAll(leadership.proposer().replicas())",
                                    "leadership.proposer().isQuorum(answered)")
                            .andIn("AntiEntropy")
                            .replace("ballot.isBelow(lastCompletedUnder)", "true")),
            Mutant.of(
                    "purge-under-newer-ballot: a purge runs under the tombstone's own ballot",
                    // Removes all three conditions, because each of them alone prevents the violation.
                    in("TombstonePurge")
                            .replace("above && clean", "true")
                            .andIn("AntiEntropy")
                            .replace("ballot.isBelow(lastCompletedUnder)", "true")));

    private LeaderMutants() {}
}
