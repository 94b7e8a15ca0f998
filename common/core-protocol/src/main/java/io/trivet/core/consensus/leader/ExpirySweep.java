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
 * Scans a verified partition, deletes expired values and purges old tombstones. The storage has no index for either.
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
        return TombstonePurge.isOldEnough(leader, stored) ? purge(stored) : Future.succeededFuture();
    }

    private Future<Void> purge(RowSummary tombstone) {
        if (!TombstonePurge.isAllowed(leader, tombstone.key(), tombstone.stamp())) {
            if (awaitingNewBallot.size() < MAX_DEFERRED) {
                awaitingNewBallot.add(tombstone);
            }
            return Future.succeededFuture();
        }
        // If the purge fails, for example because a replica is down, the next sweep tries again.
        return probeAllReplicas()
                .compose(
                        all -> new TombstonePurge(leader, leader.cache().get(tombstone.key()), tombstone.stamp()).run())
                .otherwiseEmpty();
    }

    /** Renewals pause the leader, so they are rate-limited. A replica change renews the ballot anyway. */
    private boolean shouldRenewBallot() {
        return !awaitingNewBallot.isEmpty()
                && !leader.config().isJoint()
                && !leader.isPaused()
                && leader.nowMillis() >= nextRenewalMillis;
    }

    /** A fresh ballot is above every tombstone, and no rows have been sent under it yet. */
    private Future<Void> renewBallotAndPurge() {
        nextRenewalMillis = leader.nowMillis() + TombstonePurge.graceMillis(leader) / 4;
        List<RowSummary> tombstones = List.copyOf(awaitingNewBallot);
        return new BallotRenewal(leader)
                .renew(leader.config())
                .compose(prepared -> FutureSequence.forEach(tombstones, this::purge));
    }

    /** Probes once per sweep and outside the keys' queues, so that an unavailable replica does not block writes. */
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
