package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;

/** One ballot's claim on a partition: asks members under it, counts who promised it, and notices when it is refused. */
final class Proposer {
    private static final ConsensusException REFUSED = new ConsensusException("the member did not go along");

    private final ReplicaEnvironment env;
    private final int partition;
    private final PartitionConfig config;
    private final Ballot ballot;
    private final Quorum quorum;
    private final Consumer<Ballot> onRefused;
    private WorkerSet promised = WorkerSet.empty();
    private WorkerSet preparing = WorkerSet.empty();
    private boolean ended;

    Proposer(ReplicaEnvironment env, int partition, PartitionConfig config, Ballot ballot, Consumer<Ballot> onRefused) {
        this.env = env;
        this.partition = partition;
        this.config = config;
        this.ballot = ballot;
        this.quorum = Quorum.of(config);
        this.onRefused = onRefused;
    }

    /**
     * Asks once. Fails when the member refuses, or when the claim is over by the time of the answer. Whoever is no
     * member must not be asked, for by a prepare it would join in again.
     */
    Future<ReplicaResponse> send(int worker, ReplicaRequest request) {
        if (ended || !config.isReplica(worker)) {
            return Future.failedFuture(REFUSED);
        }
        return env.client().send(worker, request).compose(response -> onResponse(worker, request, response));
    }

    /** What was asked of several claims at once is heard by each of them. */
    Future<ReplicaResponse> onResponse(int worker, ReplicaRequest request, ReplicaResponse combined) {
        ReplicaResponse response =
                combined instanceof ReplicaResponse.Confirmed confirmed ? confirmed.forPartition(partition) : combined;
        if (ended) {
            return Future.failedFuture(REFUSED);
        }
        if (response instanceof ReplicaResponse.Refused refused) {
            onRefusal(worker, request, refused.promised());
            return Future.failedFuture(REFUSED);
        }
        if (response instanceof ReplicaResponse.WrongEpoch wrong) {
            onWrongEpoch(worker, request, wrong);
            return Future.failedFuture(REFUSED);
        }
        promised = promised.with(worker);
        return Future.succeededFuture(response);
    }

    /**
     * A higher ballot ends the claim at any time. The same ballot, refused to a prepare, belongs to another session or
     * was raised by an accept of ours: it ends an attempt that has no quorum yet. A lower one wants a prepare.
     */
    private void onRefusal(int worker, ReplicaRequest request, Ballot by) {
        boolean taken = by.equals(ballot) && request instanceof ReplicaRequest.Prepare && !isElected();
        if (by.isAbove(ballot) || taken) {
            ended = true;
            onRefused.accept(by);
        } else if (by.isBelow(ballot)) {
            prepareAgain(worker);
        }
    }

    private void onWrongEpoch(int worker, ReplicaRequest request, ReplicaResponse.WrongEpoch wrong) {
        int seen = wrong.newest().map(PartitionConfig::epoch).orElse(-1);
        if (seen > config.epoch()) {
            env.listener().onNewerConfig(partition, wrong.newest().orElseThrow());
        } else if (!(request instanceof ReplicaRequest.Prepare)) {
            prepareAgain(worker);
        }
    }

    private void prepareAgain(int worker) {
        if (preparing.contains(worker)) {
            return;
        }
        preparing = preparing.with(worker);
        send(worker, prepareRequest());
        env.scheduler().schedule(env.settings().times().resendMillis(), () -> preparing = preparing.without(worker));
    }

    ReplicaRequest.Prepare prepareRequest() {
        return new ReplicaRequest.Prepare(partition, ballot, env.session(), config);
    }

    ReplicaRequest.Read readRequest(Bytes key) {
        return new ReplicaRequest.Read(partition, ballot, List.of(key));
    }

    ReplicaRequest.Accept acceptRequest(Bytes key, Row row) {
        return new ReplicaRequest.Accept(partition, ballot, List.of(new Row.Entry(key, row)));
    }

    ReplicaRequest.Confirm confirmRequest() {
        return new ReplicaRequest.Confirm(List.of(partitionBallot()));
    }

    ReplicaRequest.PartitionBallot partitionBallot() {
        return new ReplicaRequest.PartitionBallot(partition, ballot);
    }

    ReplicaRequest.Digest digestRequest() {
        return new ReplicaRequest.Digest(partition, ballot);
    }

    /** No answer to this claim counts from now on. */
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Whether a quorum has promised the ballot. */
    boolean isElected() {
        return quorum.isReachedBy(promised);
    }

    WorkerSet promised() {
        return promised;
    }

    WorkerSet replicas() {
        return config.replicas();
    }

    boolean isQuorum(WorkerSet workers) {
        return quorum.isReachedBy(workers);
    }

    int partition() {
        return partition;
    }

    PartitionConfig config() {
        return config;
    }

    Ballot ballot() {
        return ballot;
    }

    ReplicaEnvironment env() {
        return env;
    }
}
