package io.trivet.worker.role;

import io.trivet.membership.ClusterMembership;
import io.trivet.membership.NodeInfo;
import io.trivet.node.ClusterNode;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Waits until a damaged worker may give up its database. Two damaged workers must never both do so
 * (rule never-refill-together), but each may still have healthy heartbeats of the other. So a worker counts only the
 * nodes that answer a new request for a lineage. It refuses that request itself, from before its first question until
 * its process ends.
 */
final class AutomaticRefill {
    /** Enough for a starting worker to join, and for the others to take over its partitions and verify them. */
    private static final long WAIT_MILLIS = 30_000;

    private static final long ROUND_MILLIS = 1_000;

    /** It matters only whether a node answers, so the request names a database that does not exist. */
    private static final RpcRequest.GetLineage ANY_LINEAGE = new RpcRequest.GetLineage(new UUID(0, 0));

    private final ClusterNode node;
    private final ClusterMembership membership;
    private final String name;
    private final Promise<Void> safe = Promise.promise();
    private String objection = "its disk or the cluster does not answer";

    AutomaticRefill(ClusterNode node, String name) {
        this.node = node;
        this.membership = node.membership();
        this.name = name;
    }

    /** Fails with the last objection. The decision is never stored, so after a crash the worker must ask again. */
    Future<Void> awaitSafety(Future<Optional<String>> clusterId, Supplier<Future<?>> join) {
        membership.loop().schedule(WAIT_MILLIS, () -> safe.tryFail(objection));
        clusterId.compose(id -> join.get().map(id)).onComplete(this::askNodes, safe::tryFail);
        return safe.future();
    }

    private void askNodes(Optional<String> clusterId) {
        Set<String> answered = new HashSet<>();
        for (NodeInfo other : membership.nodeList().liveNodes()) {
            String address = other.address(EventBusAddresses.MAIN_ENDPOINT);
            node.endpoint().send(address, ANY_LINEAGE, ROUND_MILLIS).onSuccess(any -> answered.add(other.session()));
        }
        membership.loop().schedule(ROUND_MILLIS, () -> decide(clusterId, answered));
    }

    private void decide(Optional<String> clusterId, Set<String> answered) {
        List<NodeInfo> confirmed = membership.nodeList().liveNodes().stream()
                .filter(other -> answered.contains(other.session()))
                .toList();
        new RefillQuorumCheck(
                        worker -> worker.name().equals(name),
                        clusterId,
                        membership.maps().newest(),
                        confirmed)
                .objectionToAutomaticRefill()
                .ifPresentOrElse(reason -> objection = reason, safe::tryComplete);
        if (!safe.future().isComplete()) {
            askNodes(clusterId);
        }
    }
}
