package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.tracking.MissedWrites;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Gives every replica the rows that it lacks: the recorded {@link MissedWrites}, and those that a comparison finds. */
final class AntiEntropy {
    private static final ConsensusException ROWS_IN_DOUBT = new ConsensusException("some rows are in doubt");

    private final Leadership leadership;
    private final KeyCache cache;
    private final MissedWrites missedWrites;
    private final IntFunction<KeyRepair> repairs;
    private final ScanThrottle throttle;
    private final LaggingReplicas lagging;
    private Ballot lastCompletedUnder = Ballot.NONE;

    AntiEntropy(
            Leadership leadership,
            KeyCache cache,
            MissedWrites missedWrites,
            IntFunction<KeyRepair> repairs,
            ScanThrottle throttle) {
        this.leadership = leadership;
        this.cache = cache;
        this.missedWrites = missedWrites;
        this.repairs = repairs;
        this.throttle = throttle;
        this.lagging = new LaggingReplicas(leadership);
    }

    /**
     * Never fails, so that one unavailable replica does not block the other maintenance.
     *
     * @return true only if every replica now has all writes that it had missed before this call
     */
    Future<Boolean> run() {
        Ballot ballot = leadership.ballot();
        WorkerSet replicas = leadership.proposer().replicas();
        // A write that started under an earlier config may have recorded a replica that is now removed.
        missedWrites.retainReplicas(replicas);
        List<Integer> due = replicas.stream()
                .filter(worker -> missedWrites.hasKeys(worker) || needsComparison(worker) || lagging.contains(worker))
                .boxed()
                .toList();
        List<Integer> failed = new ArrayList<>();
        return FutureSequence.forEach(
                        due,
                        worker -> catchUp(worker).otherwise(cause -> {
                            leadership.reportIfBug(cause);
                            failed.add(worker);
                            return null;
                        }))
                .map(done -> failed.isEmpty() && replicas.stream().noneMatch(this::needsComparison))
                .onSuccess(upToDate -> lastCompletedUnder = upToDate ? ballot : lastCompletedUnder);
    }

    /** Whether all replicas have got all rows of this ballot, and of all earlier ones. */
    boolean hasSpread(Ballot ballot) {
        return ballot.isBelow(lastCompletedUnder);
    }

    /** Whether all replicas were compared since another leader could last write, so that none has an orphan. */
    boolean hasRemovedOrphans() {
        return leadership.isUnchangedSince(lastCompletedUnder);
    }

    /** Returns the other replicas that were unavailable or lacked many rows, and have not caught up since. */
    WorkerSet behind() {
        return lagging.followers();
    }

    /** Probes first, so that an unavailable replica does not occupy the {@link ScanThrottle}. */
    private Future<Void> catchUp(int worker) {
        KeyRepair repair = repairs.apply(worker);
        lagging.onRepairStarted();
        return repair.probe()
                .onFailure(cause -> {
                    if (!repair.proposer().hasEnded()) {
                        lagging.onUnavailable(worker);
                    }
                })
                .compose(available -> repairRecordedKeys(repair, worker))
                .compose(done -> compareIfNeeded(repair, worker))
                .onSuccess(done -> {
                    if (!needsComparison(worker)) {
                        lagging.onRepairFinished(worker);
                    }
                })
                .compose(done ->
                        repair.hasLeftRowsInDoubt() ? Future.failedFuture(ROWS_IN_DOUBT) : Future.succeededFuture());
    }

    private Future<Void> repairRecordedKeys(KeyRepair repair, int worker) {
        Map<Bytes, RowStamp> left = new LinkedHashMap<>(missedWrites.take(worker));
        return FutureSequence.forEachInBatches(
                        List.copyOf(left.keySet()),
                        key -> repairKey(repair, worker, key).onSuccess(done -> left.remove(key)))
                .onFailure(cause -> left.forEach((key, stamp) -> missedWrites.add(worker, key, stamp)));
    }

    private Future<Void> repairKey(KeyRepair repair, int worker, Bytes key) {
        lagging.countRepairedKey(worker);
        return repair.repairOrPostpone(key);
    }

    private boolean needsComparison(int worker) {
        return leadership.env().hasAcceptor() && !missedWrites.isCompared(worker);
    }

    private Future<Void> compareIfNeeded(KeyRepair repair, int worker) {
        // The ballot may have been renewed during this pass. Only verified rows are a measure for other replicas.
        boolean verified = leadership.isVerified()
                && !leadership.isPaused()
                && !repair.proposer().hasEnded();
        if (!needsComparison(worker) || !verified) {
            return Future.succeededFuture();
        }
        missedWrites.markCompared(worker);
        // The comparison would miss chosen rows that both this replica and the other one lack.
        return cache.storeAllLocally()
                .compose(stored -> worker == leadership.env().self()
                        ? Future.succeededFuture()
                        : repair.comparison(throttle, key -> repairKey(repair, worker, key))
                                .run())
                .onFailure(cause -> missedWrites.requireComparison(worker));
    }
}
