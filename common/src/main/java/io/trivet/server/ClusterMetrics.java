package io.trivet.server;

import io.trivet.membership.NodeList;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.cluster.ClusterConnection;

/** What Prometheus is told of a process' place in the cluster. */
public final class ClusterMetrics {
    private ClusterMetrics() {}

    public static void bind(Metrics metrics, ClusterConnection link, NodeList roster) {
        ClusterConnection.Counters counters = link.counters();
        metrics.functionCounter(
                "cluster.joins",
                "Times that this node has joined the cluster",
                counters,
                ClusterConnection.Counters::sessions);
        metrics.functionCounter(
                "cluster.messages.sent", "Messages sent to other nodes", counters, ClusterConnection.Counters::sent);
        metrics.functionCounter(
                "cluster.messages.received",
                "Messages received from other nodes",
                counters,
                ClusterConnection.Counters::received);
        metrics.functionCounter(
                "cluster.messages.dropped",
                "Received messages that were dropped as late, malformed or too many",
                counters,
                ClusterConnection.Counters::dropped);
        metrics.gauge(
                "cluster.hazelcast.members",
                "Nodes that Hazelcast counts; 0 while this node is joining",
                link,
                ClusterConnection::memberCount);
        metrics.gauge(
                "cluster.reachable.nodes",
                "Nodes with a recent heartbeat, including this node",
                roster,
                peers -> peers.liveNodes().size());
    }
}
