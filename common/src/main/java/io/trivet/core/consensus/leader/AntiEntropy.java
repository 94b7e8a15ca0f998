package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.RowDigest;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Anti-entropy: finds the keys in which a member differs from this verified leader, and has each repaired. If that
 * fails it is noted that there may be some, so that it is done again when the member answers.
 */
final class AntiEntropy {
    private final Leader leader;
    private final Proposer proposer;
    private final int worker;
    private long scanMillis;

    AntiEntropy(Leader leader, int worker) {
        this.leader = leader;
        this.proposer = leader.proposer();
        this.worker = worker;
    }

    /** One that does not answer is found out before anybody's turn is taken for it. */
    Future<Void> run() {
        KeyRepair repair = new KeyRepair(leader, worker);
        Map<Integer, List<Long>> both = new TreeMap<>();
        return repair.probe()
                .compose(responses -> FutureSequence.forEach(
                        List.of(leader.env().self(), worker),
                        from -> digests(from).map(response -> {
                            both.put(from, response.buckets());
                            return null;
                        })))
                .compose(done -> Differences.each(leader, both, repair::repair))
                .onFailure(cause -> leader.missedWrites().requireComparison(worker));
    }

    private Future<ReplicaResponse.Digests> digests(int from) {
        long timeoutMillis = leader.settings().times().prepareTimeoutMillis();
        return leader.lane()
                .scanThrottle()
                .submit(
                        proposer,
                        false,
                        () -> timed(RetryingRequest.sendBulkToOne(
                                        proposer, from, proposer.digestRequest(), timeoutMillis))
                                .map(ReplicaResponse.Digests.class::cast),
                        digests -> RowDigest.coversFewRows(digests.buckets()));
    }

    private <T> Future<T> timed(Future<T> scan) {
        long startMillis = leader.nowMillis();
        return scan.onComplete(result -> scanMillis += leader.nowMillis() - startMillis);
    }

    /** How long members were asked: what it waited for its turns is nobody's work. */
    long scanMillis() {
        return scanMillis;
    }
}
