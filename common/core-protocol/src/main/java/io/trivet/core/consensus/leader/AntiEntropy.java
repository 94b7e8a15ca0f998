package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.RowDigest;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares one replica with the verified leader by digest, and repairs the keys that differ. A failed comparison is
 * repeated when the replica responds again.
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

    /** Probes first, so that an unavailable replica does not occupy the {@link ScanThrottle}. */
    Future<Void> run() {
        KeyRepair repair = new KeyRepair(leader, worker);
        Map<Integer, List<Long>> both = new TreeMap<>();
        return repair.probe()
                .compose(available -> FutureSequence.forEach(
                        List.of(leader.env().self(), worker),
                        from -> digests(from).map(response -> {
                            both.put(from, response.buckets());
                            return null;
                        })))
                .compose(done -> new KeyScanner(leader).forEachDifferingKey(both, repair::repair))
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

    /** Returns the time spent on digests, without the time spent waiting for the throttle. */
    long scanMillis() {
        return scanMillis;
    }
}
