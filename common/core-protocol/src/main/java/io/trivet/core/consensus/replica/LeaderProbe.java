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
 * silent leader is replaced quickly. A busy leader gets more time, because a failover would add to the load. A leader
 * is busy if it has answered the first probe, or still answers other requests of this lane.
 */
final class LeaderProbe {
    /** Multiplies the timeout for a leader that is busy. */
    private static final int BUSY_LEADER_FACTOR = 10;

    /** After a burst of writes, the answer of a distant leader waits until TCP has widened its window. */
    private static final int BURST_ROUND_TRIPS = 2;

    private final ReplicaEnvironment env;
    private final int partition;
    private final int leader;
    private final Promise<Boolean> stillLeading = Promise.promise();

    LeaderProbe(ReplicaEnvironment env, int partition, int leader) {
        this.env = env;
        this.partition = partition;
        this.leader = leader;
    }

    /** Completes with true if a quorum has confirmed the leader in time. */
    Future<Boolean> run() {
        if (env.client().isUnreachable(leader) || env.client().health().isSlow(leader)) {
            return Future.succeededFuture(false);
        }
        Runnable giveUp = () -> stillLeading.tryComplete(false);
        SilenceTimer silence = new SilenceTimer(
                env.scheduler(), this::timeoutMillis, () -> env.client().responsesFrom(leader), giveUp);
        SilenceTimer proof =
                new SilenceTimer(env.scheduler(), () -> BUSY_LEADER_FACTOR * timeoutMillis(), () -> 0, giveUp);
        silence.start();
        proof.start();
        probe(false).onSuccess(leads -> {
            silence.cancel();
            if (!leads) {
                giveUp.run();
            }
        });
        probe(true).onSuccess(stillLeading::tryComplete);
        return stillLeading.future().onComplete(known -> {
            silence.cancel();
            proof.cancel();
        });
    }

    private long timeoutMillis() {
        return env.probeTimeoutMillis()
                + BURST_ROUND_TRIPS * env.client().health().roundTrips().millisTo(leader);
    }

    private Future<Boolean> probe(boolean needsQuorum) {
        return env.client()
                .send(leader, new ReplicaRequest.ProbeLeader(partition, needsQuorum))
                .map(ReplicaResponse.Leading.class::isInstance);
    }
}
