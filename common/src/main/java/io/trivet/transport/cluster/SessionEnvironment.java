package io.trivet.transport.cluster;

import java.util.function.Consumer;

/**
 * The objects that all sessions of a node share.
 *
 * @param onNodeExited receives the session id of another node whose process has exited
 */
record SessionEnvironment(
        String node,
        ClusterSettings settings,
        ClusterTimeouts timeouts,
        MessageRoutes routes,
        ProcessFreezeDetector freezeDetector,
        ClusterConnection.Counters counters,
        Consumer<String> onNodeExited) {}
