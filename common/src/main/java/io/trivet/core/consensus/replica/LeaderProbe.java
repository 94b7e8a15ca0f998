package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * A leader is asked to prove itself before it is replaced. One that is frozen or dead says nothing at all and is not
 * waited for; one that is known to be away is not even asked. One that only has much to do says at once that it is
 * there, and is given time: to replace it would be still more to do, for it and for all others.
 */
final class LeaderProbe {
    /** How many times as long as for the first word a leader that is there is waited for. */
    private static final int BUSY_LEADER_FACTOR = 5;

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

    /** Whether it has proven that it leads. */
    Future<Boolean> run() {
        if (env.client().isUnreachable(leader)) {
            return Future.succeededFuture(false);
        }
        long timeoutMillis = env.probeTimeoutMillis();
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
