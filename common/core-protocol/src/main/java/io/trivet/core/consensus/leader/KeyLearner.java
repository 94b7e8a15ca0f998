package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the chosen row of a key that is not cached. It reads from a quorum, or only from the local replica once the
 * leader is verified.
 */
final class KeyLearner {
    /** Smaller values load even when memory is full. The number of keys bounds them. */
    static final int SMALL_VALUE_BYTES = 1 << 10;

    private final Leader leader;
    private final Bytes key;
    private final Map<Integer, Optional<Row>> responses = new TreeMap<>();
    private long reservedBytes;
    private long missingBytes;

    KeyLearner(Leader leader, Bytes key) {
        this.leader = leader;
        this.key = key;
    }

    /** Must run as a task in the key's queue. */
    Future<Void> learn(KeyQueue queue) {
        Proposer proposer = leader.proposer();
        boolean local = leader.isVerified();
        WorkerSet targets = local ? WorkerSet.of(leader.env().self()) : proposer.replicas();
        ReplicaRequest read = proposer.readRequest(key);
        long timeoutMillis = leader.settings().times().quorumTimeoutMillis();
        return RetryingRequest.send(proposer, targets, read, timeoutMillis, (worker, response) -> {
                    addResponse(worker, ((ReplicaResponse.Rows) response).first());
                    return missingBytes > 0 || local || proposer.isQuorum(WorkerSet.copyOf(responses.keySet()));
                })
                .onFailure(cause -> leader.resign("a key could not be read from the replicas in time"))
                .compose(enough -> {
                    if (missingBytes > 0) {
                        responses.clear();
                        return retryWhenMemoryIsFree(queue, leader.nowMillis() + timeoutMillis);
                    }
                    return local ? useLocalRow(queue) : decide(queue, proposer);
                })
                .andThen(done -> release());
    }

    /** The size of a value is unknown until it arrives. A value that does not fit in memory is read again later. */
    private void addResponse(int worker, Optional<Row> row) {
        responses.put(worker, row);
        int size = row.map(found -> found.state().variableBytes()).orElse(0);
        if (size > SMALL_VALUE_BYTES && reservedBytes == 0) {
            missingBytes = size;
            tryReserve();
        }
    }

    private boolean tryReserve() {
        if (leader.lane().cacheBudget().tryReserve(missingBytes)) {
            reservedBytes = missingBytes;
            missingBytes = 0;
        }
        return missingBytes == 0;
    }

    private void release() {
        leader.lane().cacheBudget().release(reservedBytes);
        reservedBytes = 0;
    }

    private Future<Void> retryWhenMemoryIsFree(KeyQueue queue, long deadlineMillis) {
        return leader.env()
                .scheduler()
                .delay(leader.settings().times().resendMillis())
                .compose(elapsed -> {
                    if (leader.nowMillis() >= deadlineMillis) {
                        leader.resign("there was no memory to load a key");
                    }
                    if (leader.hasEnded()) {
                        return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
                    }
                    return tryReserve() ? learn(queue) : retryWhenMemoryIsFree(queue, deadlineMillis);
                });
    }

    private Future<Void> useLocalRow(KeyQueue queue) {
        queue.chosenRow().learn(responses.get(leader.env().self()), true);
        return Future.succeededFuture();
    }

    private Future<Void> decide(KeyQueue queue, Proposer proposer) {
        Optional<Row> highest = responses.values().stream()
                .flatMap(Optional::stream)
                .reduce((a, b) -> b.stamp().isAbove(a.stamp()) ? b : a);
        if (highest.isEmpty()) {
            queue.chosenRow()
                    .learn(Optional.empty(), responses.containsKey(leader.env().self()));
            return Future.succeededFuture();
        }
        Row row = highest.get();
        WorkerSet storing = replicasStoring(row);
        boolean local = storing.contains(leader.env().self());
        if (proposer.isQuorum(storing)) {
            queue.chosenRow().learn(highest, local);
            return Future.succeededFuture();
        }
        // Too few replicas store this row to know whether it was chosen, so write it again under our own ballot.
        // With its old stamp it could be read now and lost later (F1). The write must finish before the key's next
        // task starts (F6).
        return queue.propose(row.withBallot(proposer.ballot()), "restamp");
    }

    private WorkerSet replicasStoring(Row row) {
        WorkerSet workers = WorkerSet.empty();
        for (Map.Entry<Integer, Optional<Row>> response : responses.entrySet()) {
            if (response.getValue().filter(r -> r.stamp().equals(row.stamp())).isPresent()) {
                workers = workers.with(response.getKey());
            }
        }
        return workers;
    }
}
