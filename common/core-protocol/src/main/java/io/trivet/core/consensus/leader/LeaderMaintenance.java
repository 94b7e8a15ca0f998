package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Schedules a leader's background work, one task at a time. In order of priority: {@link FailoverVerification}, {@link
 * JoiningReplicaSync}, repair of {@link MissedWrites}, and then {@link AntiEntropy} or {@link ExpirySweep}.
 *
 * <p>A comparison starts only while the {@link ScanThrottle} is idle. Waiting for the throttle could delay a replica
 * change.
 */
final class LeaderMaintenance {
    private final Leader leader;
    private final JoiningReplicaSync sync;
    private final ExpirySweep sweep;
    private int passes;
    private int scans;
    private int comparisons;
    private long nextComparisonMillis;
    private long nextSweepMillis;
    private int latestTimer;
    private boolean running;
    private boolean rerunRequested;

    LeaderMaintenance(Leader leader) {
        this.leader = leader;
        this.sync = new JoiningReplicaSync(leader);
        this.sweep = new ExpirySweep(leader);
    }

    /** Starts the next pass without waiting for the interval. */
    void runSoon() {
        if (running) {
            rerunRequested = true;
        } else {
            schedulePass(1);
        }
    }

    /** Replaces any pass that is already scheduled. */
    private void schedulePass(long millis) {
        int timer = ++latestTimer;
        leader.env().scheduler().schedule(millis, () -> {
            if (timer == latestTimer && !leader.hasEnded()) {
                runPass();
            }
        });
    }

    private void runPass() {
        running = true;
        rerunRequested = false;
        long intervalMillis = leader.env().jittered(settings().intervalMillis());
        // A failure needs no handling, because the next pass repeats the work.
        runMostUrgentTask().onFailure(leader::reportIfBug).onComplete(result -> {
            running = false;
            schedulePass(rerunRequested || result.succeeded() && isSyncReady() ? 1 : Math.max(1, intervalMillis));
        });
    }

    private boolean isSyncReady() {
        boolean maySync = leader.isVerified() || !leader.env().hasAcceptor();
        return maySync && sync.isDue() && !leader.isPaused();
    }

    private Future<Void> runMostUrgentTask() {
        if (leader.isPaused()) {
            return Future.succeededFuture();
        }
        if (!leader.isVerified() && leader.env().hasAcceptor()) {
            return new FailoverVerification(leader).run();
        }
        if (sync.isDue()) {
            return sync.run();
        }
        // A full cache can evict these keys only after they are stored locally (S4).
        List<KeyQueue> unevictable = leader.cache().isFull() ? leader.cache().notStoredLocally() : List.of();
        return FutureSequence.forEach(unevictable, queue -> queue.enqueue(queue::ensureStoredLocally))
                .compose(stored -> maintainReplicas());
    }

    private Future<Void> maintainReplicas() {
        passes++;
        // A write that started under an earlier config may have recorded a replica that is now removed.
        leader.missedWrites().retainReplicas(leader.proposer().replicas());
        return repairMissedWrites().compose(done -> leader.env().hasAcceptor() ? scanIfDue() : repairFromMemory());
    }

    /** A controller has no storage to compare. It repairs its cached row on one map voter per pass. */
    private Future<Void> repairFromMemory() {
        WorkerSet replicas = leader.proposer().replicas();
        KeyRepair repair = new KeyRepair(leader, replicas.get(passes % replicas.size()));
        return repair.probe()
                .compose(
                        available -> FutureSequence.forEach(leader.cache().all(), queue -> repair.repair(queue.key())));
    }

    private Future<Void> repairMissedWrites() {
        return FutureSequence.forEach(leader.missedWrites().workers(), this::repairMissedWrites);
    }

    /** Never fails, so that one unavailable replica does not block the maintenance of the others. */
    private Future<Void> repairMissedWrites(int worker) {
        KeyRepair repair = new KeyRepair(leader, worker);
        return repair.probe()
                .compose(available -> repairRecordedKeys(repair, worker))
                .compose(done -> compareIfNeeded(worker))
                .onFailure(leader::reportIfBug)
                .otherwiseEmpty();
    }

    private Future<Void> repairRecordedKeys(KeyRepair repair, int worker) {
        Map<Bytes, RowStamp> left = new LinkedHashMap<>(leader.missedWrites().take(worker));
        return FutureSequence.forEachInBatches(
                        List.copyOf(left.keySet()), key -> repair.repair(key).onSuccess(done -> left.remove(key)))
                .onFailure(cause ->
                        left.forEach((key, stamp) -> leader.missedWrites().add(worker, key, stamp)));
    }

    private Future<Void> compareIfNeeded(int worker) {
        return leader.lane().scanThrottle().isIdle() && leader.missedWrites().takeNeedsComparison(worker)
                ? new AntiEntropy(leader, worker).run()
                : Future.succeededFuture();
    }

    /** Alternates between comparing and sweeping. Cooldowns grow with the partition, which bounds the load. */
    private Future<Void> scanIfDue() {
        boolean mayCompare = leader.nowMillis() >= nextComparisonMillis
                && leader.lane().scanThrottle().isIdle();
        boolean maySweep = leader.nowMillis() >= nextSweepMillis;
        if (!mayCompare && !maySweep) {
            return Future.succeededFuture();
        }
        scans++;
        return maySweep && (scans % 2 == 0 || !mayCompare) ? runSweep() : compareNextReplica();
    }

    private Future<Void> runSweep() {
        long startMillis = leader.nowMillis();
        return sweep.run().onSuccess(done -> {
            long endMillis = leader.nowMillis();
            nextSweepMillis = endMillis + settings().sweeps().millisAfter(endMillis - startMillis);
        });
    }

    private Future<Void> compareNextReplica() {
        WorkerSet others = leader.proposer().replicas().without(leader.env().self());
        if (others.isEmpty()) {
            return Future.succeededFuture();
        }
        AntiEntropy comparison = new AntiEntropy(leader, others.get(comparisons++ % others.size()));
        return comparison.run().onComplete(done -> {
            // A new leader does not know which writes the replicas missed, so its first comparisons follow quickly.
            ConsensusSettings.Cooldown cooldown = comparisons <= others.size()
                    ? settings().firstComparisons()
                    : settings().comparisons();
            nextComparisonMillis = leader.nowMillis() + cooldown.millisAfter(comparison.scanMillis());
        });
    }

    private ConsensusSettings.Maintenance settings() {
        return leader.settings().times().maintenance();
    }
}
