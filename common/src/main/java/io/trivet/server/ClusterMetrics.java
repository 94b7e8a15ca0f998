package io.trivet.server;

import io.trivet.node.cluster.ClusterLink;
import io.trivet.node.cluster.LinkCounters;
import io.trivet.node.cluster.Roster;
import io.trivet.telemetry.Metrics;

/** What Prometheus is told of a process' place in the cluster. */
public final class ClusterMetrics {
    private ClusterMetrics() {}

    public static void bind(Metrics metrics, ClusterLink link, Roster roster) {
        LinkCounters counters = link.counters();
        metrics.functionCounter(
                "cluster.joins", "Times that this node has joined the cluster", counters, LinkCounters::sessions);
        metrics.functionCounter("cluster.messages.sent", "Messages sent to other nodes", counters, LinkCounters::sent);
        metrics.functionCounter(
                "cluster.messages.received", "Messages received from other nodes", counters, LinkCounters::received);
        metrics.functionCounter(
                "cluster.messages.dropped",
                "Received messages that were dropped as late, malformed or too many",
                counters,
                LinkCounters::dropped);
        metrics.gauge(
                "cluster.hazelcast.members",
                "Nodes that Hazelcast counts; 0 while this node is joining",
                link,
                ClusterLink::members);
        metrics.gauge(
                "cluster.reachable.nodes",
                "Nodes with a recent heartbeat, including this node",
                roster,
                peers -> peers.heardLately().size());
    }
}
