package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PurgeWatermark;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Goes over all stored keys of a verified partition and finds those that have expired and the tombstones that are old
 * enough to be purged. Nothing else finds them: there is no index of either.
 */
final class ExpirySweep {
    private static final int MAX_DEFERRED = 1_000;

    private final Leader leader;
    private final List<RowSummary> awaitingNewBallot = new ArrayList<>();
    private Optional<Future<Void>> replicaProbe = Optional.empty();
    private long nextRenewalMillis;

    ExpirySweep(Leader leader) {
        this.leader = leader;
    }

    Future<Void> run() {
        awaitingNewBallot.clear();
        replicaProbe = Optional.empty();
        return new KeyScanner(leader)
                .forEachPage(leader.env().self(), Bytes.EMPTY, page -> FutureSequence.forEach(page.keys(), this::visit))
                .compose(done -> shouldRenewBallot() ? renewBallotAndPurge() : Future.succeededFuture());
    }

    private Future<Void> visit(RowSummary stored) {
        if (stored.key().equals(PurgeWatermark.KEY)) {
            return Future.succeededFuture();
        }
        if (!stored.tombstone()) {
            boolean expired = stored.expiresAt() <= leader.wallClockMillis();
            return expired ? leader.cache().get(stored.key()).expire() : Future.succeededFuture();
        }
        return stored.writtenAt() + graceMillis() <= leader.wallClockMillis()
                ? purge(stored)
                : Future.succeededFuture();
    }

    private long graceMillis() {
        return leader.settings().times().retention().purgeGraceMillis();
    }

    private Future<Void> purge(RowSummary tombstone) {
        if (!TombstonePurge.isAllowed(leader, tombstone.key(), tombstone.stamp())) {
            if (awaitingNewBallot.size() < MAX_DEFERRED) {
                awaitingNewBallot.add(tombstone);
            }
            return Future.succeededFuture();
        }
        // One that cannot be purged now, because a member is away or the key came back, is looked at the next time.
        return probeAllReplicas()
                .compose(
                        all -> new TombstonePurge(leader, leader.cache().get(tombstone.key()), tombstone.stamp()).run())
                .otherwiseEmpty();
    }

    /** Not during a change, which prepares often enough by itself; and not again before there can be much to purge. */
    private boolean shouldRenewBallot() {
        return !awaitingNewBallot.isEmpty()
                && !leader.config().isJoint()
                && !leader.isPaused()
                && leader.nowMillis() >= nextRenewalMillis;
    }

    /**
     * A tombstone can be purged only under a ballot above its own, under which nothing else of its key was sent: so at
     * once after a new one.
     */
    private Future<Void> renewBallotAndPurge() {
        nextRenewalMillis = leader.nowMillis() + graceMillis() / 4;
        List<RowSummary> tombstones = List.copyOf(awaitingNewBallot);
        return new BallotRenewal(leader)
                .renew(leader.config())
                .compose(prepared -> FutureSequence.forEach(tombstones, this::purge));
    }

    /** Asked once a sweep and outside of any key's turn: while a member is away nothing is purged. */
    private Future<Void> probeAllReplicas() {
        if (replicaProbe.isEmpty()) {
            Proposer proposer = leader.proposer();
            long timeoutMillis = leader.settings().times().prepareTimeoutMillis();
            replicaProbe = Optional.of(RetryingRequest.sendUntil(
                    proposer,
                    proposer.replicas(),
                    proposer.confirmRequest(),
                    timeoutMillis,
                    answered -> TombstonePurge.isEnough(leader, answered)));
        }
        return replicaProbe.get();
    }
}
