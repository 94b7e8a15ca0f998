package io.trivet.core.consensus.maintenance;

import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.key.ChosenRow;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowsOrUnreadable;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.tracking.SentRows;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;

/** Makes one replica store the chosen row of a key, by sending the row or by overwriting an orphan. */
final class KeyRepair {
    private static final ConsensusException UNREACHABLE = new ConsensusException("the replica is unreachable");
    private static final ConsensusException NOT_STORED = new ConsensusException("the replica did not store the row");

    private final Leadership leadership;
    private final KeyCache cache;
    private final SentRows sent;
    private final Proposer proposer;
    private final int worker;
    private boolean hasLeftRowsInDoubt;
    private boolean hasLeftUnrepairableRows;

    KeyRepair(Leadership leadership, KeyCache cache, SentRows sent, int worker) {
        this.leadership = leadership;
        this.cache = cache;
        this.sent = sent;
        this.proposer = leadership.proposer();
        this.worker = worker;
    }

    /** Checks that the replica responds. Call this first, so that a frozen replica does not block the keys' queues. */
    Future<Void> probe() {
        if (proposer.env().client().isUnreachable(worker) || proposer.space().postponesRepairOf(worker)) {
            return Future.failedFuture(UNREACHABLE);
        }
        return proposer.askInBackground(worker, proposer.confirmRequest()).mapEmpty();
    }

    /** Returns a comparison with the leader's own replica, which passes on each key that may differ. */
    ReplicaComparison comparison(ScanThrottle throttle, Function<Bytes, Future<Void>> onDifference) {
        return new ReplicaComparison(
                leadership, throttle, proposer, WorkerSet.of(leadership.env().self(), worker), onDifference);
    }

    Proposer proposer() {
        return proposer;
    }

    boolean hasLeftRowsInDoubt() {
        return hasLeftRowsInDoubt;
    }

    boolean hasLeftUnrepairableRows() {
        return hasLeftUnrepairableRows;
    }

    /** Like {@link #repair}, but first reports a difference that only damage can explain. */
    Future<Void> scrub(Bytes key) {
        KeyQueue queue = cache.get(key);
        return queue.enqueue(() -> queue.ensureKnown().compose(known -> {
            boolean wasStoredLocally = queue.chosenRow().isStoredLocally();
            return read(key)
                    .compose(stored -> isWrong(queue, stored, wasStoredLocally).compose(wrong -> {
                        if (wrong) {
                            leadership.reportDamage(key, worker, RowDamage.Kind.WRONG);
                        }
                        return reconcile(queue, stored);
                    }));
        }));
    }

    /** Recent writes and lost purges cause differences too. But all replicas once had a row that is settled. */
    private Future<Boolean> isWrong(KeyQueue queue, RowsOrUnreadable response, boolean wasStoredLocally) {
        ChosenRow known = queue.chosenRow();
        if (!(response instanceof ReplicaResponse.Rows rows) || known.isSameAs(rows.first()) || !wasStoredLocally) {
            return Future.succeededFuture(false);
        }
        int self = leadership.env().self();
        boolean isAhead = known.isBelow(rows.first());
        Row newer = (isAhead ? rows.first() : known.row()).orElseThrow();
        return cache.metadata().compose(metadata -> {
            if (metadata.covers(newer)) {
                return Future.succeededFuture(false);
            }
            return worker == self ? Future.succeededFuture(true) : isSettled(isAhead ? worker : self, queue.key());
        });
    }

    private Future<Boolean> isSettled(int replica, Bytes key) {
        KeySelection unsettled = new KeySelection.Unsettled(key);
        return ask(replica, new ReplicaRequest.ListKeys(proposer.partition(), proposer.ballot(), unsettled, 1))
                .map(page -> !page.equals(ReplicaResponse.KeyPage.ALL_UNSETTLED)
                        && page.keys().stream().noneMatch(first -> first.key().equals(key)));
    }

    Future<Void> repair(Bytes key) {
        KeyQueue queue = cache.get(key);
        // Both the read and the repair run in the key's queue. Otherwise the repair could race with a write
        // (rule one-task-per-key), or act on an outdated read (rule read-again-before-repair).
        return queue.enqueue(
                () -> queue.ensureKnown().compose(known -> read(key)).compose(stored -> reconcile(queue, stored)));
    }

    /** Like {@link #repair}, but records a key in doubt as missed, so that it blocks no other key. */
    Future<Void> repairOrPostpone(Bytes key) {
        return repair(key)
                .recover(cause -> KeyInDoubtException.skip(cause).onSuccess(skipped -> {
                    hasLeftRowsInDoubt = true;
                    sent.missed().add(worker, key, RowStamp.NONE);
                }));
    }

    private Future<RowsOrUnreadable> read(Bytes key) {
        return ask(worker, proposer.readRequest(key));
    }

    /** Two replicas gave the known row, so a newer row here is an orphan, or purged (rule load-with-a-witness). */
    private Future<Void> reconcile(KeyQueue queue, RowsOrUnreadable response) {
        if (!(response instanceof ReplicaResponse.Rows rows)) {
            return replaceUnreadableRow(queue);
        }
        Optional<Row> stored = rows.first();
        if (queue.chosenRow().isSameAs(stored)) {
            return Future.succeededFuture();
        }
        if (queue.chosenRow().isBelow(stored)) {
            return queue.overwriteOrphan();
        }
        return push(queue).compose(pushed -> pushed ? Future.succeededFuture() : Future.failedFuture(NOT_STORED));
    }

    /** Succeeds even if the row stays unreadable, because it then hides no write (rule unreadable-is-not-absent). */
    private Future<Void> replaceUnreadableRow(KeyQueue queue) {
        leadership.reportDamage(queue.key(), worker, RowDamage.Kind.UNREADABLE);
        Future<Void> hasRow = queue.chosenRow().row().isEmpty() ? queue.overwriteOrphan() : Future.succeededFuture();
        return hasRow.compose(chosen -> push(queue)).map(pushed -> {
            if (!pushed) {
                hasLeftUnrepairableRows = true;
                leadership.reportDamage(queue.key(), worker, RowDamage.Kind.UNREPAIRABLE);
            }
            return null;
        });
    }

    /** Returns whether the replica has stored the chosen row. */
    private Future<Boolean> push(KeyQueue queue) {
        sent.keys().add(queue.key());
        Row row = queue.chosenRow().row().orElseThrow();
        return ask(worker, proposer.acceptRequest(queue.key(), row))
                .map(accepted -> accepted.stored().get(0));
    }

    /** Each request is about one key, so even a scan is quick. */
    private <R> Future<R> ask(int replica, ReplicaRequest<R> request) {
        WorkerSet target = WorkerSet.of(replica);
        return proposer.newRequest(target, request)
                .withTimeout(proposer.timeLimits().repairMillis())
                .withFirstResendAfter(proposer.timeLimits().quickResendMillis(target))
                .sendUntilAnswered();
    }
}
