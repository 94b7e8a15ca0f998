package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowDigest;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Ensures that a new leader's local replica stores the chosen row of every key. Afterwards, the leader can learn keys
 * without asking other replicas.
 *
 * <p>It compares the digests of a quorum. Rows that are equal on the whole quorum are chosen. Every other key is
 * learned and repaired locally. Keys that are written meanwhile stay cached until they are stored locally.
 *
 * <p>Joining replicas start empty and differ in every key, so they are left out if the others form a quorum.
 */
final class FailoverVerification {
    private final Leader leader;
    private final Proposer proposer;
    private final Map<Integer, List<Long>> digests = new TreeMap<>();

    FailoverVerification(Leader leader) {
        this.leader = leader;
        this.proposer = leader.proposer();
    }

    Future<Void> run() {
        long timeoutMillis = leader.settings().times().quorumTimeoutMillis();
        WorkerSet others = proposer.replicas().minus(otherJoiningReplicas());
        WorkerSet first = proposer.isQuorum(others) ? others : proposer.replicas();
        return leader.lane()
                .scanThrottle()
                .submit(
                        proposer,
                        true,
                        () -> RetryingRequest.sendBulk(
                                proposer,
                                first,
                                proposer.replicas(),
                                proposer.digestRequest(),
                                timeoutMillis,
                                this::addDigests),
                        all -> digests.values().stream().allMatch(RowDigest::coversFewRows))
                .compose(all -> new KeyScanner(leader).forEachDifferingKey(digestsOf(comparedReplicas()), this::learn))
                .map(done -> {
                    if (!proposer.hasEnded()) {
                        leader.markVerified();
                    }
                    return null;
                });
    }

    /** Returns true once the digests include the local replica and a quorum. */
    private boolean addDigests(int worker, ReplicaResponse response) {
        digests.put(worker, ((ReplicaResponse.Digests) response).buckets());
        return digests.containsKey(leader.env().self()) && proposer.isQuorum(comparedReplicas());
    }

    private WorkerSet otherJoiningReplicas() {
        return proposer.config().joiningReplicas().without(leader.env().self());
    }

    private WorkerSet comparedReplicas() {
        WorkerSet answered = WorkerSet.copyOf(digests.keySet());
        WorkerSet others = answered.minus(otherJoiningReplicas());
        return proposer.isQuorum(others) ? others : answered;
    }

    private Map<Integer, List<Long>> digestsOf(WorkerSet workers) {
        Map<Integer, List<Long>> some = new TreeMap<>(digests);
        some.keySet().removeIf(worker -> !workers.contains(worker));
        return some;
    }

    private Future<Void> learn(Bytes key) {
        KeyQueue queue = leader.cache().get(key);
        return queue.enqueue(queue::ensureStoredLocally);
    }
}
