package io.trivet.core.consensus.key;

import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.election.RetryingRequest;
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

    private final Leadership leadership;
    private final ValueMemory memory;
    private final Bytes key;
    private final Map<Integer, Optional<Row>> responses = new TreeMap<>();
    private long reservedBytes;
    private long missingBytes;

    KeyLearner(Leadership leadership, ValueMemory memory, Bytes key) {
        this.leadership = leadership;
        this.memory = memory;
        this.key = key;
    }

    /** Must run as a task in the key's queue. */
    Future<Void> learn(KeyQueue queue) {
        Proposer proposer = leadership.proposer();
        boolean local = leadership.isVerified();
        WorkerSet targets = local ? WorkerSet.of(leadership.env().self()) : proposer.replicas();
        ReplicaRequest read = proposer.readRequest(key);
        long timeoutMillis = leadership.settings().times().quorumTimeoutMillis();
        return RetryingRequest.send(proposer, targets, read, timeoutMillis, (worker, response) -> {
                    addResponse(worker, ((ReplicaResponse.Rows) response).first());
                    return missingBytes > 0 || local || proposer.isQuorum(WorkerSet.copyOf(responses.keySet()));
                })
                .onFailure(cause -> leadership.resign("a key could not be read from the replicas in time"))
                .compose(enough -> {
                    if (missingBytes > 0) {
                        responses.clear();
                        return retryWhenMemoryIsFree(queue, leadership.nowMillis() + timeoutMillis);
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
        if (memory.tryReserve(missingBytes)) {
            reservedBytes = missingBytes;
            missingBytes = 0;
        }
        return missingBytes == 0;
    }

    private void release() {
        memory.release(reservedBytes);
        reservedBytes = 0;
    }

    private Future<Void> retryWhenMemoryIsFree(KeyQueue queue, long deadlineMillis) {
        return leadership
                .env()
                .scheduler()
                .delay(leadership.settings().times().resendMillis())
                .compose(elapsed -> {
                    if (leadership.nowMillis() >= deadlineMillis) {
                        leadership.resign("there was no memory to load a key");
                    }
                    if (leadership.hasEnded()) {
                        return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
                    }
                    return tryReserve() ? learn(queue) : retryWhenMemoryIsFree(queue, deadlineMillis);
                });
    }

    private Future<Void> useLocalRow(KeyQueue queue) {
        queue.chosenRow().learn(responses.get(leadership.env().self()), true);
        return Future.succeededFuture();
    }

    private Future<Void> decide(KeyQueue queue, Proposer proposer) {
        Optional<Row> highest = responses.values().stream()
                .flatMap(Optional::stream)
                .reduce((a, b) -> b.stamp().isAbove(a.stamp()) ? b : a);
        if (highest.isEmpty()) {
            queue.chosenRow()
                    .learn(
                            Optional.empty(),
                            responses.containsKey(leadership.env().self()));
            return Future.succeededFuture();
        }
        Row row = highest.get();
        WorkerSet storing = replicasStoring(row);
        boolean local = storing.contains(leadership.env().self());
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
