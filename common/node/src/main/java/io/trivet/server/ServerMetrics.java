package io.trivet.server;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.quota.QuotaAllowance;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.ZoneRisk;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.NodeList;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcMetrics;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Vertx;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Registers the metrics that workers and controllers have in common. */
public final class ServerMetrics {
    private ServerMetrics() {}

    static void register(Metrics metrics, ClusterMembership membership, RpcEndpoint endpoint) {
        metrics.gauge("map.version", "Version of the newest cluster map on this node", membership.maps()::version);
        metrics.gauge(
                "cluster.relayed.nodes",
                "Nodes that this node reaches only through a third node",
                membership.relays()::relayedNodes);
        metrics.gauge(
                "clock.error.seconds",
                "Time by which this machine's clock is ahead of the time that the node uses instead; normally 0",
                () -> membership.clock().errorMillis() / 1_000.0);
        registerEndpoint(metrics, "main", endpoint.metrics());
    }

    /** Several partitions or event loops can each have a limit of the same name. The gauges show the fullest one. */
    static void registerLimits(Metrics metrics, LimitRegistry limits) {
        // An allowance exists only while its quota is full. This empty one shows the size at all other times.
        limits.open(LimitName.QUOTA_ALLOWANCE, QuotaAllowance.MAX_BYTES);
        for (LimitName name : LimitName.values()) {
            String[] label = {"limit", name.label()};
            Supplier<Optional<Limit>> fullest = () ->
                    limits.named(name).max(Comparator.comparingDouble(limit -> (double) limit.used() / limit.max()));
            metrics.gauge(
                    "limit.used",
                    "Use of a cache, budget or queue",
                    () -> fullest.get().map(Limit::used).orElse(0L),
                    label);
            metrics.gauge(
                    "limit.max",
                    "Size of a cache, budget or queue; 0 while this node has none",
                    () -> fullest.get().map(Limit::max).orElse(0L),
                    label);
            metrics.functionCounter(
                    "limit.refusals",
                    "Times that a limit has rejected, dropped or delayed work",
                    () -> limits.refusals(name),
                    label);
            metrics.gauge(
                    "limit.stuck.seconds",
                    "Time for which a limit has refused work without giving anything back",
                    () -> limits.named(name).mapToLong(Limit::stuckMillis).max().orElse(0) / 1_000.0,
                    label);
        }
    }

    static void registerRelease(Metrics metrics, ClusterMapTracker maps) {
        Release own = Release.OWN;
        metrics.gauge("build.info", "Always 1; the label names the release", () -> 1, "version", own.name());
        metrics.gauge(
                "cluster.version",
                "Cluster version in the newest cluster map on this node",
                () -> maps.newest().map(ClusterMap::clusterVersion).orElse(Release.NO_CLUSTER));
        metrics.gauge(
                "cluster.version.supported",
                "Highest cluster version of this node's release; an upgrade is finalized once the cluster has it",
                own::highest);
    }

    /** Every node counts all partitions, because an unavailable partition may have no leader to report it. */
    public static void registerPartitions(Metrics metrics, ClusterInfo cluster) {
        metrics.gauge(
                "partitions",
                "Partitions of the cluster",
                () -> countPartitions(
                        cluster, health -> health.map().partitions().size()));
        metrics.gauge(
                "partitions.unavailable",
                "Partitions without a majority of live replicas; this node answers 503 for their keys",
                () -> countPartitions(cluster, health -> health.unavailable().count()));
        metrics.gauge(
                "partitions.under.replicated",
                "Partitions with fewer live replicas than configured",
                () -> countPartitions(
                        cluster, health -> health.underReplicated().count()));
        metrics.gauge(
                "workers.catching.up",
                "Workers that are still getting the writes that they have missed",
                () -> cluster.nodes().stream().filter(NodeStatus::catchingUp).count());
        metrics.gauge(
                "partitions.zone.dependent",
                "Partitions with a majority of their replicas in one of several zones",
                () -> countPartitions(
                        cluster,
                        health -> ZoneRisk.partitionsByZone(health.map()).values().stream()
                                .reduce(0L, Long::sum)));
    }

    /** Returns NaN without a cluster map. Zero would hide an outage from the moment that the nodes restart. */
    private static double countPartitions(ClusterInfo cluster, ToDoubleFunction<PartitionHealth> count) {
        return cluster.map()
                .map(cluster::partitionHealth)
                .map(count::applyAsDouble)
                .orElse(Double.NaN);
    }

    static void registerQuotas(Metrics metrics, ClusterInfo cluster, Vertx vertx) {
        var percents =
                metrics.changingGauges("quota.used.percent", "The use of a quota's size or keys, whichever is higher");
        vertx.setPeriodic(
                1_000,
                timer -> percents.accept(cluster.quotas().stream()
                        .collect(Collectors.toMap(
                                each -> List.of("prefix", each.quota().prefix().text()), QuotaStatus::percent))));
    }

    static void registerCluster(Metrics metrics, ClusterConnection connection, NodeList nodeList) {
        connection.withCertificates(certificates -> certificates.registerMetrics(metrics));
        ClusterConnection.Counters counters = connection.counters();
        metrics.functionCounter("cluster.joins", "Times that this node has joined the cluster", counters.joins()::sum);
        metrics.functionCounter("cluster.messages.sent", "Messages sent to other nodes", counters.sent()::sum);
        metrics.functionCounter(
                "cluster.messages.received", "Messages received from other nodes", counters.received()::sum);
        metrics.functionCounter(
                "cluster.messages.dropped",
                "Received messages that were dropped as late, malformed or too many",
                counters.dropped()::sum);
        metrics.gauge(
                "cluster.hazelcast.members",
                "Nodes that Hazelcast counts; 0 while this node is joining",
                connection::memberCount);
        metrics.gauge(
                "cluster.hazelcast.split.seconds",
                "Time for which this node has been reaching a node that Hazelcast does not count",
                () -> connection.splitMillis() / 1_000.0);
        metrics.gauge(
                "cluster.reachable.nodes",
                "Nodes with a recent heartbeat, including this node",
                () -> nodeList.liveNodes().size());
        metrics.gauge(
                "cluster.round.trip.seconds",
                "Round trip to the most distant worker; 0 below 5 ms, or below 25 ms within a zone",
                () -> nodeList.roundTrips().longestMillis() / 1_000.0);
    }

    public static void registerEndpoint(Metrics metrics, String name, RpcMetrics counters) {
        for (Count count : Count.values()) {
            metrics.functionCounter(
                    "rpc." + count.name().toLowerCase(Locale.ROOT).replace('_', '.'),
                    describe(count),
                    () -> counters.get(count),
                    "endpoint",
                    name);
        }
    }

    private static String describe(Count count) {
        return switch (count) {
            case BATCHES_SENT -> "Message batches sent to other nodes; each chunk of a large batch counts";
            case BYTES_SENT -> "Bytes sent to other nodes";
            case BATCHES_RECEIVED -> "Message batches received from other nodes";
            case BYTES_RECEIVED -> "Bytes received from other nodes";
            case BATCHES_INCOMPATIBLE -> "Received batches dropped because they use another wire format";
            case BATCHES_MALFORMED -> "Received batches dropped because they could not be decoded";
            case REQUESTS_STARTED -> "Outgoing requests";
            case REQUESTS_NOT_SENT -> "Outgoing requests that could not be sent";
            case REQUESTS_UNANSWERED -> "Outgoing requests that got no response";
            case RESPONSES_UNEXPECTED -> "Responses that arrived too late or did not match their request";
            case REQUESTS_RECEIVED -> "Incoming requests";
            case REQUESTS_EXPIRED -> "Incoming requests dropped because their deadline had passed";
            case REQUESTS_FAILED -> "Incoming requests whose handler failed";
            case MESSAGES_DROPPED -> "Responses and large batches dropped for lack of memory, time or a recipient";
            case INTERNAL_ERRORS -> "Unexpected exceptions in request or response handlers; each indicates a bug";
        };
    }
}
