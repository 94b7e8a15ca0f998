package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;

/**
 * Schedules a leader's background work, one task at a time. In order of priority: {@link FailoverVerification},
 * {@link JoiningReplicaSync}, {@link AntiEntropy}, and then {@link Settlement}, {@link ExpirySweep} and {@link Scrub}.
 */
final class LeaderMaintenance {
    private final Leader leader;
    private final JoiningReplicaSync sync;
    private final ExpirySweep sweep;
    private final Scrub scrub;
    private int passes;
    private int latestTimer;
    private boolean running;
    private boolean rerunRequested;

    LeaderMaintenance(Leader leader) {
        this.leader = leader;
        this.sync = new JoiningReplicaSync(leader);
        this.sweep = new ExpirySweep(leader);
        this.scrub = new Scrub(leader);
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
        Future<Void> evictable = leader.cache().isFull() ? leader.cache().storeAllLocally() : Future.succeededFuture();
        return evictable.compose(stored -> maintainReplicas());
    }

    private Future<Void> maintainReplicas() {
        passes++;
        Proposer proposer = leader.proposer();
        boolean settlementIsDue = leader.settlement().isDue();
        return new AntiEntropy(leader).run().compose(upToDate -> {
            if (!leader.env().hasAcceptor()) {
                return repairFromMemory();
            }
            Future<Void> settled =
                    settlementIsDue && upToDate ? leader.settlement().run(proposer) : Future.succeededFuture();
            return settled.compose(done -> sweep.runIfDue()).compose(swept -> scrub.runIfDue());
        });
    }

    /** A controller has no storage to compare. It repairs its cached row on one map voter per pass. */
    private Future<Void> repairFromMemory() {
        WorkerSet replicas = leader.proposer().replicas();
        KeyRepair repair = new KeyRepair(leader, replicas.get(passes % replicas.size()));
        return repair.probe()
                .compose(
                        available -> FutureSequence.forEach(leader.cache().all(), queue -> repair.repair(queue.key())));
    }

    private ConsensusSettings.Maintenance settings() {
        return leader.settings().times().maintenance();
    }
}
