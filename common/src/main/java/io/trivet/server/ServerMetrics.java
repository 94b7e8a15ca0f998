package io.trivet.server;

import io.trivet.core.routing.Gateway;
import io.trivet.membership.ClusterMembership;
import io.trivet.memory.MemoryBudget;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.rpc.RelayTransport;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcMetrics;
import io.trivet.transport.rpc.RpcMetrics.Count;
import java.util.Locale;

/** The figures that every process has. */
public final class ServerMetrics {
    private ServerMetrics() {}

    static void register(Metrics metrics, Gateway gateway, ClusterMembership membership, RpcEndpoint desk) {
        metrics.gauge(
                "operations.active", "Operations of clients that wait for their answer", gateway, Gateway::inFlight);
        metrics.gauge("map.version", "The newest cluster map seen", membership.maps(), maps -> maps.version());
        metrics.gauge(
                "memory.budget.bytes",
                "Bytes that this node may hold for clients and other nodes",
                desk.memory(),
                MemoryBudget::limit);
        metrics.gauge(
                "memory.used.bytes", "Bytes of the memory budget that are in use", desk.memory(), MemoryBudget::used);
        metrics.gauge(
                "cluster.relayed.nodes",
                "Nodes that this node reaches only through a third node",
                membership.relays(),
                RelayTransport::relayedNodes);
        ClusterMetrics.bind(metrics, membership.connection(), membership.nodeList());
        registerEndpoint(metrics, "main", desk.metrics());
    }

    /** What a desk has counted. */
    public static void registerEndpoint(Metrics metrics, String name, RpcMetrics counters) {
        for (Count count : Count.values()) {
            metrics.functionCounter(
                    "bus." + count.name().toLowerCase(Locale.ROOT).replace('_', '.'),
                    "What was said to other desks and heard of them",
                    counters,
                    all -> all.get(count),
                    "desk",
                    name);
        }
    }
}
