package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Map;
import java.util.TreeMap;

/** Asks all members to promise a ballot, the own acceptor first: so one database never uses a round twice. */
final class Preparation {
    private final Proposer proposer;
    private final Map<Integer, Ballot> previous = new TreeMap<>();

    private Preparation(Proposer proposer) {
        this.proposer = proposer;
    }

    /** Completes, when a quorum has promised, with the ballot that each had promised before. */
    static Future<Map<Integer, Ballot>> of(Proposer proposer) {
        return new Preparation(proposer).run();
    }

    private Future<Map<Integer, Ballot>> run() {
        ReplicaEnvironment env = proposer.env();
        long limit = env.settings().times().prepareTimeoutMillis();
        Future<Void> own = env.hasAcceptor()
                ? RetryingRequest.send(
                        proposer, WorkerSet.of(env.self()), proposer.prepareRequest(), limit, this::promised)
                : Future.succeededFuture();
        return own.compose(first -> proposer.isQuorum(WorkerSet.copyOf(previous.keySet()))
                        ? Future.succeededFuture()
                        : RetryingRequest.send(
                                proposer, others(env), proposer.prepareRequest(), limit, this::promisedByQuorum))
                .map(enough -> previous);
    }

    private WorkerSet others(ReplicaEnvironment env) {
        return proposer.replicas().without(env.self());
    }

    private boolean promised(int worker, ReplicaResponse response) {
        previous.put(worker, ((ReplicaResponse.Promised) response).previous());
        return true;
    }

    private boolean promisedByQuorum(int worker, ReplicaResponse response) {
        return promised(worker, response) && proposer.isQuorum(WorkerSet.copyOf(previous.keySet()));
    }
}
