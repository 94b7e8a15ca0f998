package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * Checks whether a suspected leader still leads, before a failover replaces it (rule probe-before-failover).
 *
 * <p>It sends two probes: the leader answers one immediately, and the other after a quorum has confirmed its ballot. A
 * silent leader is replaced quickly. A busy leader gets more time, because a failover would add to the load. A leader
 * is busy if it has answered the first probe, or still answers other requests of this lane.
 */
final class LeaderProbe {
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
        TimeLimits limits = env.timeLimits();
        SilenceTimer silence = new SilenceTimer(
                env.scheduler(),
                () -> limits.silentLeaderMillis(leader),
                () -> env.client().responsesFrom(leader),
                giveUp);
        SilenceTimer proof = new SilenceTimer(env.scheduler(), () -> limits.busyLeaderMillis(leader), () -> 0, giveUp);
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

    private Future<Boolean> probe(boolean needsQuorum) {
        return env.client()
                .send(leader, new ReplicaRequest.ProbeLeader(partition, needsQuorum))
                .map(ReplicaResponse.Leading.class::isInstance);
    }
}
