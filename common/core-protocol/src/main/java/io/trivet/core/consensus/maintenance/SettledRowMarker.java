package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.tracking.UnsettledWrites;
import io.vertx.core.Future;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells the replicas which of their rows all replicas have, so that no comparison needs to look at these rows again.
 *
 * <p>Each round asks every replica for a position, which marks the rows that it has stored so far. The next round
 * settles the rows up to that position. In between, two things must happen:
 *
 * <ol>
 *   <li>Every write that had started by then ends, or is recorded as missed.
 *   <li>Afterwards, {@link AntiEntropy} brings every replica up to date, also with the rows of earlier ballots
 *       (rule compare-before-settling).
 * </ol>
 */
final class SettledRowMarker {
    private final Leadership leadership;
    private final UnsettledWrites writes;
    private Map<Integer, Long> positions = Map.of();
    private long nextRoundMillis;

    SettledRowMarker(Leadership leadership, UnsettledWrites writes) {
        this.leadership = leadership;
        this.writes = writes;
    }

    /** Ask this before {@link AntiEntropy} starts, because a write that ends later may record new misses. */
    boolean isDue() {
        return writes.isRoundDue() && leadership.nowMillis() >= nextRoundMillis;
    }

    Future<Void> run(Proposer proposer) {
        nextRoundMillis = leadership.nowMillis()
                + leadership.settings().times().maintenance().settleMillis();
        Map<Integer, Long> next = new TreeMap<>();
        return FutureSequence.forEachConcurrently(
                        proposer.replicas().stream().boxed().toList(),
                        worker -> settle(proposer, worker, positions.getOrDefault(worker, 0L))
                                .onSuccess(position -> next.put(worker, position))
                                .mapEmpty())
                .onSuccess(all -> {
                    positions = next;
                    writes.onRoundFinished();
                });
    }

    private Future<Long> settle(Proposer proposer, int worker, long position) {
        ReplicaRequest.Settle request = new ReplicaRequest.Settle(proposer.partition(), proposer.ballot(), position);
        return proposer.askInBackground(worker, request).map(ReplicaResponse.Position::position);
    }
}
