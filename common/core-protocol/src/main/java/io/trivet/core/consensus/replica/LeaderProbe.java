package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * Checks whether a suspected leader still leads, before a failover replaces it (R13).
 *
 * <p>It sends two probes: the leader answers one immediately, and the other after a quorum has confirmed its ballot. A
 * silent leader is replaced quickly. A busy leader gets more time, because a failover would add to the load.
 */
final class LeaderProbe {
    /** Multiplies the timeout for a leader that has answered the first probe. */
    private static final int BUSY_LEADER_FACTOR = 5;

    /** After a burst of writes, the answer of a distant leader waits until TCP has widened its window. */
    private static final int BURST_ROUND_TRIPS = 2;

    private final ReplicaEnvironment env;
    private final int partition;
    private final int leader;
    private final Promise<Boolean> stillLeading = Promise.promise();
    private boolean responsive;

    LeaderProbe(ReplicaEnvironment env, int partition, int leader) {
        this.env = env;
        this.partition = partition;
        this.leader = leader;
    }

    /** Completes with true if a quorum has confirmed the leader in time. */
    Future<Boolean> run() {
        if (env.client().isUnreachable(leader)) {
            return Future.succeededFuture(false);
        }
        long timeoutMillis = env.probeTimeoutMillis()
                + BURST_ROUND_TRIPS * env.client().roundTrips().millisTo(leader);
        probe(false).onSuccess(leads -> {
            responsive = leads;
            if (!leads) {
                stillLeading.tryComplete(false);
            }
        });
        probe(true).onSuccess(stillLeading::tryComplete);
        env.scheduler().schedule(timeoutMillis, () -> {
            if (!responsive) {
                stillLeading.tryComplete(false);
            }
        });
        env.scheduler().schedule(BUSY_LEADER_FACTOR * timeoutMillis, () -> stillLeading.tryComplete(false));
        return stillLeading.future();
    }

    private Future<Boolean> probe(boolean needsQuorum) {
        return env.client()
                .send(leader, new ReplicaRequest.ProbeLeader(partition, needsQuorum))
                .map(ReplicaResponse.Leading.class::isInstance);
    }
}
