package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.election.RetryingRequest;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Ensures that a new leader's local replica stores the chosen row of every key. Afterwards, the leader can learn keys
 * without asking other replicas.
 *
 * <p>It runs a {@link ReplicaComparison} on a quorum. Rows that are equal on the whole quorum are chosen. Every other
 * key is learned and repaired locally. Keys that are written meanwhile stay cached until they are stored locally.
 *
 * <p>Joining replicas start empty and differ in every key, so they are left out if the others form a quorum.
 */
final class NewLeaderVerification {
    private final Leadership leadership;
    private final KeyCache cache;
    private final ScanThrottle throttle;
    private final Proposer proposer;
    private WorkerSet answered = WorkerSet.empty();

    NewLeaderVerification(Leadership leadership, KeyCache cache, ScanThrottle throttle) {
        this.leadership = leadership;
        this.cache = cache;
        this.throttle = throttle;
        this.proposer = leadership.proposer();
    }

    Future<Void> run() {
        return findQuorum()
                .compose(found -> new ReplicaComparison(
                                leadership, throttle, proposer, preferVoters(answered), this::learn)
                        .run())
                .compose(equal -> FutureSequence.<KeySelection>repeat(
                        KeySelection.Due.until(KeyState.INTENT_DUE_AT), this::loadIntents))
                .map(done -> {
                    if (!proposer.hasEnded()) {
                        leadership.markVerified();
                    }
                    return null;
                });
    }

    /** Waits until the local replica and a quorum have answered. */
    private Future<Void> findQuorum() {
        return RetryingRequest.sendBulk(
                proposer,
                preferVoters(proposer.replicas()),
                proposer.replicas(),
                proposer.confirmRequest(),
                leadership.settings().times().quorumTimeoutMillis(),
                (worker, response) -> {
                    answered = answered.with(worker);
                    return answered.contains(leadership.env().self()) && proposer.isQuorum(answered);
                });
    }

    private WorkerSet preferVoters(WorkerSet workers) {
        WorkerSet others = workers.minus(
                proposer.config().joiningReplicas().without(leadership.env().self()));
        return proposer.isQuorum(others) ? others : workers;
    }

    /** The leader must resolve these intents, and lists must not trust the stored rows of their keys (T10). */
    private Future<Optional<KeySelection>> loadIntents(KeySelection selection) {
        return RetryingRequest.listOwnKeys(proposer, selection)
                .compose(page -> FutureSequence.forEachInBatches(page.keys(), stored -> learn(stored.key()))
                        .map(page.hasMore() ? Optional.of(selection.after(page.last())) : Optional.empty()));
    }

    private Future<Void> learn(Bytes key) {
        KeyQueue queue = cache.get(key);
        return queue.enqueue(queue::ensureStoredLocally);
    }
}
