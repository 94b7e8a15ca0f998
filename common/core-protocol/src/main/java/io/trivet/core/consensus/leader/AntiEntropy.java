package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives every replica the rows that it lacks: the recorded {@link MissedWrites}, and those that a comparison finds. */
final class AntiEntropy {
    private final Leader leader;
    private final MissedWrites missedWrites;

    AntiEntropy(Leader leader) {
        this.leader = leader;
        this.missedWrites = leader.missedWrites();
    }

    /**
     * Never fails, so that one unavailable replica does not block the other maintenance.
     *
     * @return true only if every replica now has all writes that it had missed before this call
     */
    Future<Boolean> run() {
        WorkerSet replicas = leader.proposer().replicas();
        // A write that started under an earlier config may have recorded a replica that is now removed.
        missedWrites.retainReplicas(replicas);
        List<Integer> lagging = replicas.stream()
                .filter(worker -> missedWrites.hasKeys(worker) || needsComparison(worker))
                .boxed()
                .toList();
        List<Integer> failed = new ArrayList<>();
        return FutureSequence.forEach(
                        lagging,
                        worker -> catchUp(worker).otherwise(cause -> {
                            leader.reportIfBug(cause);
                            failed.add(worker);
                            return null;
                        }))
                .map(done -> failed.isEmpty() && replicas.stream().noneMatch(this::needsComparison));
    }

    /** Probes first, so that an unavailable replica does not occupy the {@link ScanThrottle}. */
    private Future<Void> catchUp(int worker) {
        KeyRepair repair = new KeyRepair(leader, worker);
        return repair.probe()
                .compose(available -> repairRecordedKeys(repair, worker))
                .compose(done -> compareIfNeeded(repair, worker));
    }

    private Future<Void> repairRecordedKeys(KeyRepair repair, int worker) {
        Map<Bytes, RowStamp> left = new LinkedHashMap<>(missedWrites.take(worker));
        return FutureSequence.forEachInBatches(
                        List.copyOf(left.keySet()), key -> repair.repair(key).onSuccess(done -> left.remove(key)))
                .onFailure(cause -> left.forEach((key, stamp) -> missedWrites.add(worker, key, stamp)));
    }

    private boolean needsComparison(int worker) {
        return leader.env().hasAcceptor() && !missedWrites.isCompared(worker);
    }

    private Future<Void> compareIfNeeded(KeyRepair repair, int worker) {
        // The ballot may have been renewed during this pass. Only verified rows are a measure for other replicas.
        boolean verified =
                leader.isVerified() && !leader.isPaused() && !repair.proposer().hasEnded();
        if (!needsComparison(worker) || !verified) {
            return Future.succeededFuture();
        }
        missedWrites.markCompared(worker);
        // The comparison would miss chosen rows that both this replica and the other one lack.
        return leader.cache()
                .storeAllLocally()
                .compose(stored -> worker == leader.env().self()
                        ? Future.succeededFuture()
                        : repair.comparison().run())
                .onFailure(cause -> missedWrites.requireComparison(worker));
    }
}
