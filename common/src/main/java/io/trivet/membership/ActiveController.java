package io.trivet.membership;

import io.trivet.transport.message.Heartbeat.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The controller whose turn it is: the one that has been at it longest of those that were heard lately. All that look
 * agree but for moments; safety rests on none of it.
 */
public final class ActiveController {
    /** Who began that much later began at the same time: heartbeats tell it no better. */
    private static final long TIE_MILLIS = 1_000;

    private ActiveController() {}

    public static Optional<NodeInfo> find(NodeList roster) {
        List<NodeInfo> controllers = roster.liveNodes().stream()
                .filter(peer ->
                        peer.role() == Role.CONTROLLER && peer.heartbeat().eligibleForMillis() > 0)
                .toList();
        long earliest = controllers.stream()
                .mapToLong(ActiveController::candidateSince)
                .min()
                .orElse(0);
        return controllers.stream()
                .filter(controller -> candidateSince(controller) <= earliest + TIE_MILLIS)
                .min(Comparator.comparing(NodeInfo::session));
    }

    /** By the clock here: what a heartbeat says is as old as the heartbeat. */
    private static long candidateSince(NodeInfo controller) {
        return controller.lastSeenMillis() - controller.heartbeat().eligibleForMillis();
    }
}
