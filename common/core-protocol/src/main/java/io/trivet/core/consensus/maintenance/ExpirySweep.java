package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.consensus.tracking.SentKeyFilter;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PartitionMetadata;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Deletes the expired values and purges the old tombstones of a verified partition. It reads only these values, and all
 * tombstones.
 */
final class ExpirySweep {
    /** A purge takes several round trips, so one at a time is too slow for distant replicas. */
    private static final int MIN_CONCURRENT_KEYS = 4;

    private final Leadership leadership;
    private final KeyCache cache;
    private final SentKeyFilter sentKeys;
    private final AntiEntropy antiEntropy;
    private final ScanPacer pacer;
    private final Queue<UnaryOperator<PartitionMetadata>> raises = new ArrayDeque<>();
    private Optional<KeySelection> nextPage = Optional.empty();
    private Optional<Future<Predicate<RowSummary>>> replicaPages = Optional.empty();
    private Optional<Future<Boolean>> comparison = Optional.empty();
    private long tombstonesLeft;
    private long tombstonesLeftByLastSweep;
    private long workMillis;
    private long nextSweepMillis;
    private long nextRenewalMillis;
    private boolean hasRenewed;
    private boolean missesReplica;
    private boolean lastSweepMissedReplica = true;

    ExpirySweep(
            Leadership leadership, KeyCache cache, SentKeyFilter sentKeys, AntiEntropy antiEntropy, ScanPacer pacer) {
        this.leadership = leadership;
        this.cache = cache;
        this.sentKeys = sentKeys;
        this.antiEntropy = antiEntropy;
        this.pacer = pacer;
    }

    /**
     * Handles one page, so that a long sweep does not delay the other maintenance.
     *
     * @return whether the next page should follow at once; a sweep that only counts tombstones is in no hurry
     */
    Future<Boolean> runIfDue() {
        long startMillis = leadership.nowMillis();
        if (startMillis < nextSweepMillis) {
            return Future.succeededFuture(false);
        }
        if (nextPage.isEmpty()) {
            tombstonesLeft = 0;
            workMillis = 0;
            hasRenewed = false;
            missesReplica = false;
        }
        long leftBefore = tombstonesLeft;
        raises.clear();
        comparison = Optional.empty();
        replicaPages = Optional.empty();
        KeySelection due = nextPage.orElseGet(() -> KeySelection.Due.until(leadership.wallClockMillis()));
        return leadership
                .proposer()
                .listOwnKeys(due)
                .compose(page ->
                        pacer.sweep(sweeps -> visit(due, page.keys(), sweeps)).map(page))
                .map(page -> {
                    workMillis += leadership.nowMillis() - startMillis;
                    nextPage = page.hasMore() ? Optional.of(due.after(page.last())) : Optional.empty();
                    if (!page.hasMore()) {
                        finish();
                    }
                    return page.hasMore()
                            && tombstonesLeft - leftBefore < page.keys().size();
                });
    }

    /** Returns how many tombstones the last sweep has left, or the running sweep if it has already left more. */
    long tombstoneCount() {
        return Math.max(tombstonesLeft, tombstonesLeftByLastSweep);
    }

    /** Stays true until a whole sweep has had all replicas. */
    boolean hasBacklog() {
        return missesReplica || lastSweepMissedReplica;
    }

    private void finish() {
        lastSweepMissedReplica = missesReplica;
        tombstonesLeftByLastSweep = tombstonesLeft;
        long restMillis = leadership.settings().times().maintenance().sweeps().millisAfter(workMillis);
        nextSweepMillis = leadership.nowMillis() + Math.min(restMillis, TombstonePurge.graceMillis(leadership));
    }

    /** The sweeps of a lane together work like one busy client. Lists do not wait for expiries, so these get less. */
    private Future<Void> visit(KeySelection due, List<RowSummary> page, int sweeps) {
        ConsensusSettings.Limits limits = leadership.settings().limits();
        int laneKeys = Math.min(limits.pageSize(), limits.cache().keys());
        int atATime = Math.max(MIN_CONCURRENT_KEYS, laneKeys / sweeps);
        List<RowSummary> expired = new ArrayList<>();
        List<RowSummary> tombstones = new ArrayList<>();
        for (RowSummary stored : page) {
            // A row with an intent neither expires nor is purged (rule intent-keeps-its-row).
            if (stored.key().equals(PartitionMetadata.KEY) || stored.dueAt() == KeyState.INTENT_DUE_AT) {
                continue;
            }
            (stored.tombstone() ? tombstones : expired).add(stored);
        }
        // The watermark for the newest tombstone covers most older ones, which then need no write of their own.
        Collections.reverse(tombstones);
        // Each page would otherwise wait for the missing replica, and renew the ballot in vain.
        if (leadership.proposer().replicas().count(leadership.env().client()::isUnreachable) > 0) {
            tombstonesLeft += tombstones.size();
            tombstones.clear();
            missesReplica = true;
        }
        return FutureSequence.forEachInBatches(expired, atATime / MIN_CONCURRENT_KEYS, this::expire)
                .compose(done -> renewBallotIfNeeded(tombstones))
                .compose(done -> FutureSequence.forEachInBatches(tombstones, atATime, each -> purgeOrCount(due, each)));
    }

    private Future<Void> expire(RowSummary value) {
        return cache.get(value.key()).expire().recover(KeyInDoubtException::skip);
    }

    /**
     * A fresh ballot is above every tombstone, so one renewal serves the rest of the sweep. Keys that are repaired
     * afterwards wait for the next sweep, because each renewal causes a comparison, and so further repairs.
     */
    private Future<Void> renewBallotIfNeeded(List<RowSummary> tombstones) {
        boolean needed = tombstones.stream()
                .anyMatch(tombstone -> TombstonePurge.isOldEnough(leadership, tombstone) && !isAllowed(tombstone));
        if (!needed || hasRenewed || !mayRenewBallot()) {
            return Future.succeededFuture();
        }
        nextRenewalMillis = leadership.nowMillis() + TombstonePurge.graceMillis(leadership) / 4;
        return leadership.renewBallot().onSuccess(renewed -> hasRenewed = true);
    }

    /** Renewals pause the leader, so they are rate-limited. A replica change renews the ballot anyway. */
    private boolean mayRenewBallot() {
        return !leadership.config().isJoint() && !leadership.isPaused() && leadership.nowMillis() >= nextRenewalMillis;
    }

    private boolean isAllowed(RowSummary tombstone) {
        return TombstonePurge.isAllowed(leadership.ballot(), sentKeys, tombstone.key(), tombstone.stamp());
    }

    private Future<Void> purgeOrCount(KeySelection due, RowSummary tombstone) {
        if (!TombstonePurge.isOldEnough(leadership, tombstone) || !isAllowed(tombstone)) {
            tombstonesLeft++;
            return Future.succeededFuture();
        }
        // If the purge fails, for example because a replica is down, the next sweep tries again.
        return listAllReplicas(due)
                .compose(isEverywhere -> compareAllReplicas(tombstone).map(isEverywhere))
                .onFailure(cause -> missesReplica = true)
                .compose(isEverywhere -> new TombstonePurge(
                                leadership, cache, sentKeys, raises, tombstone.key(), tombstone.stamp())
                        .run(isEverywhere.test(tombstone)))
                .onFailure(cause -> tombstonesLeft++)
                .otherwiseEmpty();
    }

    /**
     * The watermark may pass only rows that all replicas have. Otherwise a replica that has merely missed a write would
     * look as if it had purged the key (rule compare-before-watermark).
     */
    private Future<Void> compareAllReplicas(RowSummary tombstone) {
        Ballot ballot = tombstone.stamp().ballot();
        if (antiEntropy.hasSpread(ballot)) {
            return Future.succeededFuture();
        }
        if (comparison.isEmpty()) {
            comparison = Optional.of(pacer.compareForPurges(antiEntropy));
        }
        return comparison
                .get()
                .compose(done -> antiEntropy.hasSpread(ballot)
                        ? Future.succeededFuture()
                        : Future.failedFuture("a replica is not up to date"));
    }

    /**
     * Returns a test of whether all replicas have confirmed a tombstone under the current ballot. It asks once per page
     * and outside the keys' queues, so that an unavailable replica does not block writes.
     */
    private Future<Predicate<RowSummary>> listAllReplicas(KeySelection due) {
        if (replicaPages.isEmpty()) {
            Proposer proposer = leadership.proposer();
            replicaPages = Optional.of(proposer.newRequest(proposer.replicas(), proposer.listRequest(due))
                    .withTimeout(leadership.timeLimits().backgroundMillis())
                    .collectUntil(answered -> TombstonePurge.isEnough(leadership, answered))
                    .map(pages -> pages.values().stream()
                            .map(page -> new HashSet<>(page.keys()))
                            .toList())
                    .map(pages -> row -> !proposer.hasEnded() && pages.stream().allMatch(page -> page.contains(row))));
        }
        return replicaPages.get();
    }
}
