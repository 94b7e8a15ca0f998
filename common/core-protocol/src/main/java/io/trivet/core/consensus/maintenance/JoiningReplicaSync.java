package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.cache.CheckedPage;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse.Accepted;
import io.trivet.core.consensus.tracking.SentKeyFilter;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Copies a partition's rows to its joining replicas during a replica change, and then reports the partition as synced.
 *
 * <p>Each chosen row must reach every joining replica and a majority of the next voters (rule sync-before-completing).
 * Writes continue meanwhile, because their joint quorum already includes such a majority.
 */
final class JoiningReplicaSync {
    private final Leadership leadership;
    private final KeyCache cache;
    private final SentKeyFilter sentKeys;
    private final IntFunction<KeyRepair> repairs;
    private final ScanThrottle throttle;
    private Ballot syncedBallot = Ballot.NONE;

    JoiningReplicaSync(
            Leadership leadership,
            KeyCache cache,
            SentKeyFilter sentKeys,
            IntFunction<KeyRepair> repairs,
            ScanThrottle throttle) {
        this.leadership = leadership;
        this.cache = cache;
        this.sentKeys = sentKeys;
        this.repairs = repairs;
        this.throttle = throttle;
    }

    boolean isDue() {
        return leadership.config().isJoint() && !syncedBallot.equals(leadership.ballot());
    }

    /** Fails if a joining replica does not respond. The controller may then abort or redirect the change. */
    Future<Void> run() {
        Proposer proposer = leadership.proposer();
        Future<Void> copied = prepareJoiningReplicas(proposer).compose(all -> copyAll(proposer));
        return copied.map(done -> {
            if (!proposer.hasEnded()) {
                syncedBallot = proposer.ballot();
                leadership.env().listener().onSynced(proposer.partition(), proposer.ballot());
            }
            return null;
        });
    }

    /** A joining replica wipes its old rows with its first promise in this epoch. */
    private Future<Void> prepareJoiningReplicas(Proposer proposer) {
        return proposer.awaitPromises(proposer.config().joiningReplicas());
    }

    /**
     * Runs entirely under the ballot that started the sync. After a renewal, the local storage may contain rows that
     * were never chosen, and the new ballot must not spread them (rule sync-under-one-ballot).
     */
    private Future<Void> copyAll(Proposer proposer) {
        return leadership.env().hasAcceptor() ? copyFromStorage(proposer) : copyFromMemory(proposer);
    }

    private Future<Void> copyFromStorage(Proposer proposer) {
        // The scan of the local storage would miss chosen rows that are only in the cache.
        return cache.storeAllLocally()
                // A key that stays in doubt must fail each attempt early, and not after a long copy.
                .compose(stored -> FutureSequence.forEach(
                        cache.keysInDoubt(), key -> load(key).mapEmpty()))
                .compose(loaded -> copyPages(proposer));
    }

    private Future<Optional<Row>> load(Bytes key) {
        KeyQueue queue = cache.get(key);
        return queue.enqueue(() -> queue.ensureStoredLocally()
                        .map(stored -> queue.chosenRow().row()))
                .recover(cause -> KeyInDoubtException.lastGoodRow(key, cause));
    }

    /** A controller has no storage, so all its rows are in the cache. */
    private Future<Void> copyFromMemory(Proposer proposer) {
        return FutureSequence.forEach(
                cache.all(),
                queue -> queue.enqueue(() -> queue.ensureKnown()
                                .map(known -> queue.chosenRow().row().stream()
                                        .map(row -> new Row.Entry(queue.key(), row))
                                        .toList()))
                        .compose(entries -> replicate(proposer, entries, WorkerSet.empty())));
    }

    private Future<Void> copyPages(Proposer proposer) {
        return FutureSequence.repeat(
                Bytes.EMPTY, from -> throttle.submit(proposer::hasEnded, () -> copyPage(proposer, from)));
    }

    private Future<Optional<Bytes>> copyPage(Proposer proposer, Bytes from) {
        int self = leadership.env().self();
        return new CheckedPage(leadership, cache, this::load)
                .read(from, leadership.settings().limits().pageSize())
                .compose(page -> page.rows().isEmpty()
                        ? Future.succeededFuture(page.next())
                        : replicate(proposer, page.rows(), WorkerSet.of(self)).map(page.next()));
    }

    /**
     * Sends the rows until every joining replica and a majority of the next voters have them.
     *
     * @param storing the replicas that are already known to store the rows under this ballot
     */
    private Future<Void> replicate(Proposer proposer, List<Row.Entry> entries, WorkerSet storing) {
        PartitionConfig config = proposer.config();
        WorkerSet missing = config.joiningReplicas().minus(storing);
        boolean missingAreEnough = !missing.isEmpty() && isEnough(config, storing.union(missing));
        entries.forEach(entry -> sentKeys.add(entry.key()));
        ReplicaRequest.Accept accept = new ReplicaRequest.Accept(proposer.partition(), proposer.ballot(), entries);
        return proposer.newRequest(config.nextVoters(), accept)
                .startingWith(missingAreEnough ? missing : config.nextVoters())
                .withFirstResendAfter(proposer.timeLimits().bulkResendMillis())
                .collectUntil(answered -> isEnough(config, storing.union(answered)))
                .compose(answers -> FutureSequence.forEach(
                        answers.entrySet(),
                        answer -> repairSuperseded(proposer, answer.getKey(), entries, answer.getValue())));
    }

    private boolean isEnough(PartitionConfig config, WorkerSet storing) {
        // A joining replica that is left out could become a voter with stale rows (rule sync-every-joiner).
        return storing.containsAll(config.joiningReplicas())
                && new Quorum.Majority(config.nextVoters()).isReachedBy(storing);
    }

    /** The replica has a newer row for a superseded key. That row is either a concurrent write or an orphan. */
    private Future<Void> repairSuperseded(Proposer proposer, int worker, List<Row.Entry> entries, Accepted accepted) {
        List<Bytes> keys = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            if (!accepted.stored().get(i)) {
                keys.add(entries.get(i).key());
            }
        }
        return FutureSequence.forEach(keys, key -> repair(proposer, worker, key));
    }

    private Future<Void> repair(Proposer proposer, int worker, Bytes key) {
        long timeoutMillis = leadership.settings().times().quorumTimeoutMillis();
        return repairUntil(proposer, worker, key, leadership.nowMillis() + timeoutMillis);
    }

    /** A repair times out quickly to unblock the key. Retrying it here avoids restarting the whole sync. */
    private Future<Void> repairUntil(Proposer proposer, int worker, Bytes key, long deadlineMillis) {
        return repairs.apply(worker).repair(key).recover(cause -> {
            if (cause instanceof KeyInDoubtException) {
                return KeyInDoubtException.lastGoodRow(key, cause).mapEmpty();
            }
            if (proposer.hasEnded() || leadership.nowMillis() >= deadlineMillis) {
                return Future.failedFuture(cause);
            }
            return leadership
                    .env()
                    .scheduler()
                    .delay(leadership.settings().times().resendMillis())
                    .compose(again -> repairUntil(proposer, worker, key, deadlineMillis));
        });
    }
}
