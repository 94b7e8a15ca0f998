package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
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
 *   <li>Every write that had started by then ends, or is recorded in {@link MissedWrites}.
 *   <li>Afterwards, {@link AntiEntropy} brings every replica up to date, also with the rows of earlier ballots (R16).
 * </ol>
 */
final class Settlement {
    /** A replica may give a row its position some seconds after the write. */
    private static final int ROUNDS_AFTER_A_WRITE = 6;

    private final Leader leader;
    private Map<Integer, Long> positions = Map.of();
    private long nextRoundMillis;
    private int round;
    private int earlierWrites;
    private int laterWrites;
    private int roundsLeft = ROUNDS_AFTER_A_WRITE;

    Settlement(Leader leader) {
        this.leader = leader;
    }

    /** The replicas may have stored rows under other ballots. */
    void onNewBallot() {
        roundsLeft = ROUNDS_AFTER_A_WRITE;
    }

    /** Returns the argument for {@link #onWriteEnded}. */
    int onWriteStarted() {
        roundsLeft = ROUNDS_AFTER_A_WRITE;
        laterWrites++;
        return round;
    }

    /** Call this once each replica has either stored the row or is recorded as having missed it. */
    void onWriteEnded(int startRound) {
        if (startRound == round) {
            laterWrites--;
        } else {
            earlierWrites--;
        }
    }

    /** Ask this before {@link AntiEntropy} starts, because a write that ends later may record new misses. */
    boolean isDue() {
        return roundsLeft > 0 && earlierWrites == 0 && leader.nowMillis() >= nextRoundMillis;
    }

    Future<Void> run(Proposer proposer) {
        nextRoundMillis =
                leader.nowMillis() + leader.settings().times().maintenance().settleMillis();
        Map<Integer, Long> next = new TreeMap<>();
        return FutureSequence.forEachConcurrently(
                        proposer.replicas().stream().boxed().toList(),
                        worker -> settle(proposer, worker, positions.getOrDefault(worker, 0L))
                                .onSuccess(position -> next.put(worker, position))
                                .mapEmpty())
                .onSuccess(all -> {
                    roundsLeft--;
                    positions = next;
                    round++;
                    earlierWrites += laterWrites;
                    laterWrites = 0;
                });
    }

    private Future<Long> settle(Proposer proposer, int worker, long position) {
        ReplicaRequest request = new ReplicaRequest.Settle(proposer.partition(), proposer.ballot(), position);
        return RetryingRequest.sendBulkToOne(
                        proposer, worker, request, leader.settings().times().prepareTimeoutMillis())
                .map(response -> ((ReplicaResponse.Position) response).position());
    }
}
