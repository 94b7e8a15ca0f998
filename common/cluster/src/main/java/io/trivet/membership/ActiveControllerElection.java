package io.trivet.membership;

import io.trivet.transport.message.Heartbeat.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Determines the active controller: the live controller that has been a candidate for the longest time. Nodes may
 * briefly disagree about the result. That is safe, because every map change goes through consensus.
 */
public final class ActiveControllerElection {
    /** Heartbeats cannot resolve smaller differences. Such ties are decided by session id. */
    private static final long TIE_MILLIS = 1_000;

    private ActiveControllerElection() {}

    public static Optional<NodeInfo> find(NodeList nodeList) {
        List<NodeInfo> candidates = nodeList.liveNodes().stream()
                .filter(node -> node.heartbeat().eligibleForMillis() > 0)
                .toList();
        // Separate controllers go first, because all releases must choose the same controller.
        List<NodeInfo> separate = candidates.stream()
                .filter(node -> node.role() == Role.CONTROLLER)
                .toList();
        List<NodeInfo> controllers = separate.isEmpty() ? candidates : separate;
        long earliest = controllers.stream()
                .mapToLong(ActiveControllerElection::candidateSince)
                .min()
                .orElse(0);
        return controllers.stream()
                .filter(controller -> candidateSince(controller) <= earliest + TIE_MILLIS)
                .min(Comparator.comparing(NodeInfo::session));
    }

    /** The start of the candidacy on this node's clock. */
    private static long candidateSince(NodeInfo controller) {
        return controller.lastSeenMillis() - controller.heartbeat().eligibleForMillis();
    }
}
