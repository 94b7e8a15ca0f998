package io.trivet.transport.cluster;

import io.trivet.transport.message.EventBusAddresses;
import java.util.function.Consumer;

/**
 * What all sessions of one process share.
 *
 * @param onNodeExited is told the session of another process that has ended
 */
record SessionEnvironment(
        String node,
        ClusterSettings settings,
        ClusterTimeouts timeouts,
        MessageRoutes routes,
        ProcessFreezeDetector freezeDetector,
        ClusterConnection.Counters counters,
        Consumer<String> onNodeExited) {
    /** The desk of the link itself: it answers whoever asks whether it hears. */
    private static final String PING_ENDPOINT = "link";

    String address(String session, String endpoint) {
        return EventBusAddresses.remote(node, session, endpoint);
    }

    String address(String session) {
        return address(session, PING_ENDPOINT);
    }
}
