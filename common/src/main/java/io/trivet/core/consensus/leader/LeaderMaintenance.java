package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a leader does besides serving: one thing at a time, and again and again until it leads no more. */
final class LeaderMaintenance {
    private final Leader leader;
    private final JoiningReplicaSync sync;
    private final Upkeep upkeep;
    private int passes;
    private int latestTimer;
    private boolean running;
    private boolean rerunRequested;

    LeaderMaintenance(Leader leader) {
        this.leader = leader;
        this.sync = new JoiningReplicaSync(leader);
        this.upkeep = new Upkeep(leader);
    }

    /** The next pass comes at once: there is something that others wait for. */
    void runSoon() {
        if (running) {
            rerunRequested = true;
        } else {
            schedulePass(1);
        }
    }

    /** In place of the pass that was to come. */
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
        long intervalMillis =
                leader.env().jittered(leader.settings().times().maintenance().intervalMillis());
        // A pass that fails is tried again: nothing of it is lost, and the leadership has an end of its own.
        runMostUrgentTask().onFailure(cause -> Mistakes.tell(leader, cause)).onComplete(result -> {
            running = false;
            schedulePass(rerunRequested || result.succeeded() && isSyncReady() ? 1 : Math.max(1, intervalMillis));
        });
    }

    /** A change of replicas waits for its joiners to be filled, and that for the verification. */
    private boolean isSyncReady() {
        boolean maySync = leader.isVerified() || !leader.env().hasAcceptor();
        return maySync && sync.isDue() && !leader.isPaused();
    }

    private Future<Void> runMostUrgentTask() {
        if (leader.isPaused()) {
            return Future.succeededFuture();
        }
        if (!leader.isVerified() && leader.env().hasAcceptor()) {
            return new StoreVerification(leader).run();
        }
        if (sync.isDue()) {
            return sync.run();
        }
        // What the own acceptor does not hold cannot be forgotten, and takes the room of what is asked for.
        List<KeyQueue> unevictable = leader.cache().isFull() ? leader.cache().notStoredLocally() : List.of();
        return FutureSequence.forEach(unevictable, queue -> queue.enqueue(queue::ensureStoredLocally))
                .compose(stored -> maintainReplicas());
    }

    private Future<Void> maintainReplicas() {
        passes++;
        // A step that began under a former config notes whom it missed when it ends.
        leader.missedWrites().retainReplicas(leader.proposer().replicas());
        // One that stays away, and is behind for as long, keeps nobody else from being seen to.
        return repairMissedWrites().compose(done -> leader.env().hasAcceptor() ? upkeep.run() : repairFromMemory());
    }

    /** A proposer without an acceptor keeps its one row in memory, and sees to it that every member has it. */
    private Future<Void> repairFromMemory() {
        KeyRepair repair = new KeyRepair(
                leader,
                leader.proposer()
                        .replicas()
                        .get(passes % leader.proposer().replicas().size()));
        return repair.probe()
                .compose(
                        responses -> FutureSequence.forEach(leader.cache().all(), queue -> repair.repair(queue.key())));
    }

    private Future<Void> repairMissedWrites() {
        return FutureSequence.forEach(leader.missedWrites().workers(), this::repairMissedWrites);
    }

    /** What cannot be done now is left for a later pass. */
    private Future<Void> repairMissedWrites(int worker) {
        KeyRepair repair = new KeyRepair(leader, worker);
        return repair.probe()
                .compose(responses -> repairRecordedKeys(repair, worker))
                .compose(done -> compareIfNeeded(worker))
                .onFailure(cause -> Mistakes.tell(leader, cause))
                .otherwiseEmpty();
    }

    private Future<Void> repairRecordedKeys(KeyRepair repair, int worker) {
        Map<Bytes, Stamp> left = new LinkedHashMap<>(leader.missedWrites().take(worker));
        return FutureSequence.forEachInBatches(
                        List.copyOf(left.keySet()), key -> repair.repair(key).onSuccess(done -> left.remove(key)))
                .onFailure(cause ->
                        left.forEach((key, stamp) -> leader.missedWrites().add(worker, key, stamp)));
    }

    /** Nobody waits for a turn to compare, as in {@link Upkeep}. */
    private Future<Void> compareIfNeeded(int worker) {
        return leader.lane().scanThrottle().isIdle() && leader.missedWrites().takeNeedsComparison(worker)
                ? new AntiEntropy(leader, worker).run()
                : Future.succeededFuture();
    }
}
