package io.trivet.core.consensus.maintenance;

import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.election.RetryingRequest;
import io.trivet.core.consensus.key.ChosenRow;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.tracking.SentRows;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;

/** Makes one replica store the chosen row of a key, by sending the row or by overwriting an orphan. */
final class KeyRepair {
    private static final ConsensusException UNREACHABLE = new ConsensusException("the replica is unreachable");

    private final Leadership leadership;
    private final KeyCache cache;
    private final SentRows sent;
    private final Proposer proposer;
    private final int worker;
    private boolean hasLeftRowsInDoubt;

    KeyRepair(Leadership leadership, KeyCache cache, SentRows sent, int worker) {
        this.leadership = leadership;
        this.cache = cache;
        this.sent = sent;
        this.proposer = leadership.proposer();
        this.worker = worker;
    }

    /** Checks that the replica responds. Call this first, so that a frozen replica does not block the keys' queues. */
    Future<Void> probe() {
        if (proposer.env().client().isUnreachable(worker)) {
            return Future.failedFuture(UNREACHABLE);
        }
        ReplicaRequest confirm = proposer.confirmRequest();
        return RetryingRequest.sendToOne(
                        proposer, worker, confirm, leadership.env().prepareTimeoutMillis())
                .mapEmpty();
    }

    /** Returns a comparison with the leader's own replica, which passes on each key that may differ. */
    ReplicaComparison comparison(ScanThrottle throttle, Function<Bytes, Future<Void>> onDifference) {
        return new ReplicaComparison(
                leadership, throttle, proposer, WorkerSet.of(leadership.env().self(), worker), onDifference);
    }

    Proposer proposer() {
        return proposer;
    }

    /** Such rows are recorded as missed, so that {@link AntiEntropy} tries again. */
    boolean hasLeftRowsInDoubt() {
        return hasLeftRowsInDoubt;
    }

    /** Like {@link #repair}, but first reports a difference that only damage can explain. */
    Future<Void> scrub(Bytes key) {
        KeyQueue queue = cache.get(key);
        return queue.enqueue(() -> queue.ensureKnown()
                .compose(known -> read(key))
                .compose(stored -> reportIfDamaged(queue, stored).compose(reported -> reconcile(queue, stored))));
    }

    /** Recent writes and lost purges cause differences too. But all replicas once had a row that is settled. */
    private Future<Void> reportIfDamaged(KeyQueue queue, Optional<Row> stored) {
        ChosenRow known = queue.chosenRow();
        if (known.isSameAs(stored)) {
            return Future.succeededFuture();
        }
        Row newer = (known.isBelow(stored) ? stored : known.row()).orElseThrow();
        int storing = known.isBelow(stored) ? worker : leadership.env().self();
        boolean mayBeSettled = storing == worker || known.isStoredLocally();
        return cache.watermark()
                .compose(watermark -> mayBeSettled && !watermark.covers(newer)
                        ? isSettled(storing, queue.key())
                        : Future.succeededFuture(false))
                .onSuccess(settled -> {
                    if (settled) {
                        leadership.env().listener().onScrubDifference(proposer.partition(), queue.key(), worker);
                    }
                })
                .mapEmpty();
    }

    private Future<Boolean> isSettled(int replica, Bytes key) {
        KeySelection unsettled = new KeySelection.Unsettled(key);
        return send(replica, new ReplicaRequest.ListKeys(proposer.partition(), proposer.ballot(), unsettled, 1))
                .map(ReplicaResponse.KeyPage.class::cast)
                .map(page -> !page.equals(ReplicaResponse.KeyPage.ALL_UNSETTLED)
                        && page.keys().stream().noneMatch(first -> first.key().equals(key)));
    }

    Future<Void> repair(Bytes key) {
        KeyQueue queue = cache.get(key);
        // Both the read and the repair run in the key's queue. Otherwise the repair could race with a write (F6), or
        // act on an outdated read (F16).
        return queue.enqueue(
                () -> queue.ensureKnown().compose(known -> read(key)).compose(stored -> reconcile(queue, stored)));
    }

    private Future<Optional<Row>> read(Bytes key) {
        return send(worker, proposer.readRequest(key)).map(response -> ((ReplicaResponse.Rows) response).first());
    }

    private Future<Void> reconcile(KeyQueue queue, Optional<Row> stored) {
        if (queue.chosenRow().isSameAs(stored)) {
            return Future.succeededFuture();
        }
        if (queue.chosenRow().isBelow(stored)) {
            // A controller has no disk, and a leader's own replica can be ahead only of a row that a quorum has told
            // it.
            boolean mayBeLost =
                    leadership.env().hasAcceptor() && worker != leadership.env().self();
            return mayBeLost ? overwriteIfOrphan(queue, stored.get()) : queue.overwriteOrphan();
        }
        return push(queue, queue.chosenRow().row().orElseThrow());
    }

    private Future<Void> overwriteIfOrphan(KeyQueue queue, Row stored) {
        return cache.watermark()
                .map(watermark -> new OrphanCheck(proposer, queue, watermark))
                .compose(check -> check.run(worker, stored)
                        .compose(finding -> proposer.hasEnded()
                                ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED)
                                : actOn(finding, queue, check.newestRow().orElse(stored))));
    }

    private Future<Void> actOn(OrphanCheck.Finding finding, KeyQueue queue, Row newest) {
        if (finding == OrphanCheck.Finding.ORPHAN) {
            return queue.overwriteOrphan();
        }
        if (finding == OrphanCheck.Finding.LEADER_DAMAGED) {
            leadership.resignAsDamaged(queue.key());
            return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
        }
        leadership.env().listener().onRowInDoubt(proposer.partition(), queue.key(), worker);
        // A replica change cannot wait, because it may be replacing the silent voter. Keeping the row loses nothing
        // (D3).
        if (proposer.config().isJoint()) {
            return queue.adopt(newest);
        }
        hasLeftRowsInDoubt = true;
        sent.missed().add(worker, queue.key(), newest.stamp());
        return Future.succeededFuture();
    }

    private Future<Void> push(KeyQueue queue, Row row) {
        sent.keys().add(queue.key());
        return send(worker, proposer.acceptRequest(queue.key(), row)).mapEmpty();
    }

    /** The timeout is short, because the key's writes wait meanwhile. */
    private Future<ReplicaResponse> send(int replica, ReplicaRequest request) {
        return RetryingRequest.sendToOne(
                proposer, replica, request, leadership.env().probeTimeoutMillis());
    }
}
