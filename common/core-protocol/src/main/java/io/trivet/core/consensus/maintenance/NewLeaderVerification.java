package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Ensures that a new leader's local replica stores the chosen row of every key. Afterwards, the leader can list
 * its own rows, and needs only a witness to load a key.
 *
 * <p>It runs a {@link ReplicaComparison} on a quorum. Rows that are equal on the whole quorum are chosen. Every other
 * key is learned and repaired locally. Keys that are written meanwhile stay cached until they are stored locally.
 *
 * <p>Joining replicas start empty and differ in every key, so they are left out of the comparison. If the others form
 * no joint quorum, every key is learned that has a row of the current epoch on any replica of the quorum
 * (rule learn-rows-of-this-epoch).
 */
final class NewLeaderVerification {
    private final Leadership leadership;
    private final KeyCache cache;
    private final ScanThrottle throttle;
    private final Proposer proposer;
    private final KeyRepair ownRepair;
    private final boolean comparesAllRows;
    private WorkerSet answered = WorkerSet.empty();

    NewLeaderVerification(Leadership leadership, KeyCache cache, ScanThrottle throttle, KeyRepair ownRepair) {
        this.leadership = leadership;
        this.cache = cache;
        this.throttle = throttle;
        this.proposer = leadership.proposer();
        this.ownRepair = ownRepair;
        this.comparesAllRows = leadership.distrustsOwnRows();
    }

    Future<Void> run() {
        return findQuorum()
                .compose(found -> compareQuorum())
                .compose(equal -> comparesAllRows ? compareAllRows() : Future.succeededFuture())
                .compose(equal -> FutureSequence.<KeySelection>repeat(
                        KeySelection.Due.until(KeyState.INTENT_DUE_AT), this::loadIntents))
                .map(done -> {
                    if (!proposer.hasEnded() && comparesAllRows == leadership.distrustsOwnRows()) {
                        leadership.markVerified();
                    }
                    return null;
                });
    }

    private Future<Void> compareQuorum() {
        WorkerSet filled = withoutJoining(answered);
        if (proposer.isQuorum(filled)) {
            return comparison(filled).run();
        }
        int epoch = proposer.config().epoch();
        return comparison(filled)
                .distrusting(epoch)
                .run()
                .compose(compared -> FutureSequence.forEach(
                        answered.minus(filled).stream().boxed().toList(),
                        joining -> comparison(WorkerSet.of(joining))
                                .distrusting(epoch)
                                .run()));
    }

    /** The cache may believe that a damaged row is stored, so each differing row is read again. */
    private Future<Void> compareAllRows() {
        Function<Bytes, Future<Void>> repair =
                key -> ownRepair.scrub(key).recover(KeyInDoubtException::skip).compose(repaired -> learn(key));
        return new ReplicaComparison(leadership, throttle, proposer, withoutJoining(answered), repair).runOnAllRows();
    }

    private ReplicaComparison comparison(WorkerSet workers) {
        return new ReplicaComparison(leadership, throttle, proposer, workers, this::learn);
    }

    /** Waits until the local replica and a quorum have answered. Replicas that lack many rows are asked last. */
    private Future<?> findQuorum() {
        WorkerSet filled = withoutJoining(proposer.replicas());
        WorkerHealth health = leadership.env().client().health();
        WorkerSet upToDate = filled.filter(worker -> !health.isCatchingUp(worker))
                .with(leadership.env().self());
        WorkerSet first = Stream.of(upToDate, filled)
                .filter(proposer::isQuorum)
                .findFirst()
                .orElse(proposer.replicas());
        return proposer.newRequest(proposer.replicas(), proposer.confirmRequest())
                .startingWith(first)
                .sendUntil((worker, confirmed) -> {
                    answered = answered.with(worker);
                    return answered.contains(leadership.env().self()) && proposer.isQuorum(answered);
                });
    }

    private WorkerSet withoutJoining(WorkerSet workers) {
        return workers.minus(
                proposer.config().joiningReplicas().without(leadership.env().self()));
    }

    /** The leader must resolve these intents, and lists must not trust their rows (rule new-leader-loads-intents). */
    private Future<Optional<KeySelection>> loadIntents(KeySelection selection) {
        return proposer.listOwnKeys(selection)
                .compose(page -> FutureSequence.forEachInBatches(page.keys(), stored -> learn(stored.key()))
                        .map(page.hasMore() ? Optional.of(selection.after(page.last())) : Optional.empty()));
    }

    private Future<Void> learn(Bytes key) {
        KeyQueue queue = cache.get(key);
        return queue.enqueue(queue::ensureStoredLocally).recover(KeyInDoubtException::skip);
    }
}
