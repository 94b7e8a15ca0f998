package io.trivet.transport.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MultiMapConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import io.trivet.settings.HostPort;
import io.trivet.transport.cluster.NodeDiscovery.JoinAttempt;
import java.util.Map;
import java.util.Optional;

/**
 * Configures Hazelcast so that a frozen node does not harm the others.
 *
 * <p>Two settings are easy to get wrong. Without the advanced network config, an I/O thread spins on the connection to
 * a frozen node. With a mastership claim timeout of 10 s or less, healthy nodes evict each other when the oldest node
 * freezes.
 */
final class HazelcastConfigFactory {
    /** The attribute by which the Vert.x cluster manager recognizes its nodes. Trivet stores the session id in it. */
    private static final String NODE_ID = "__vertx.nodeId";

    /** An attribute comes with the member list. A lookup in Hazelcast's maps could wait for a frozen node. */
    private static final String BUS_PORT = "trivet.busPort";

    /** Also set as a system property, because Hazelcast creates some loggers before it has a config. */
    private static final String LOGGING = "hazelcast.logging.type";

    /** Frozen nodes must never hold the only copies of the event bus registrations. */
    private static final int BACKUPS = 3;

    /** How long nodes that start together look for each other before one of them claims mastership. */
    private static final int DISCOVERY_SECONDS = 2;

    /** Without a limit, an attempt from an outage waits up to a minute for the kernel to retry, and blocks others. */
    private static final int CONNECT_SECONDS = 1;

    /** Running nodes find each other within this time, unless they wait for a frozen node. */
    private static final String FIRST_JOIN_SECONDS = "10";

    private static final String RETRY_JOIN_SECONDS = "30";

    private static final Map<String, String> DETECTION = Map.of(
            "hazelcast.heartbeat.interval.seconds", "1",
            "hazelcast.heartbeat.failuredetector.type", "deadline",
            "hazelcast.mastership.claim.timeout.seconds", "30");

    private static final Map<String, String> JOINING = Map.of(
            "hazelcast.merge.first.run.delay.seconds", "5",
            "hazelcast.merge.next.run.delay.seconds", "5",
            "hazelcast.wait.seconds.before.join", "0",
            "hazelcast.max.wait.seconds.before.join", "5");

    private static final Map<String, String> TIMEOUTS = Map.of(
            "hazelcast.operation.call.timeout.millis", "10000",
            "hazelcast.operation.backup.timeout.millis", "1000",
            "hazelcast.partition.migration.timeout", "10",
            "hazelcast.graceful.shutdown.max.wait", "5",
            "hazelcast.member.list.publish.interval.seconds", "10",
            "hazelcast.partition.table.send.interval", "5");

    private static final Map<String, String> FOOTPRINT = Map.of(
            "hazelcast.partition.count", "7",
            "hazelcast.operation.thread.count", "2",
            "hazelcast.operation.generic.thread.count", "2",
            "hazelcast.operation.response.thread.count", "1",
            "hazelcast.io.thread.count", "1",
            "hazelcast.event.thread.count", "1",
            "hazelcast.slow.operation.detector.enabled", "false",
            "hazelcast.health.monitoring.level", "OFF");

    private static final Map<String, String> EMBEDDING = Map.of(
            "hazelcast.phone.home.enabled", "false",
            "hazelcast.shutdownhook.enabled", "false",
            "hazelcast.socket.bind.any", "false");

    private HazelcastConfigFactory() {}

    /** Each instance needs its own config, because Hazelcast and the cluster manager both modify it. */
    static Config create(
            ClusterSettings settings, AdvertisedAddress address, String session, JoinAttempt attempt, int busPort) {
        System.getProperties().putIfAbsent(LOGGING, "slf4j");
        Config config = new Config().setClusterName(settings.name()).setProperty(LOGGING, "slf4j");
        DETECTION.forEach(config::setProperty);
        JOINING.forEach(config::setProperty);
        TIMEOUTS.forEach(config::setProperty);
        FOOTPRINT.forEach(config::setProperty);
        EMBEDDING.forEach(config::setProperty);
        config.setProperty("hazelcast.max.join.seconds", attempt.isRetry() ? RETRY_JOIN_SECONDS : FIRST_JOIN_SECONDS);
        config.setProperty(
                "hazelcast.max.no.heartbeat.seconds",
                Long.toString(settings.evictAfter().toSeconds()));
        // Hazelcast identifies its members by this address.
        config.setProperty("hazelcast.local.localAddress", address.text());
        FilteredJavaSerializer.install(config.getSerializationConfig());
        config.getMetricsConfig().setEnabled(false);
        config.getMemberAttributeConfig().setAttribute(NODE_ID, session);
        config.getMemberAttributeConfig().setAttribute(BUS_PORT, Integer.toString(busPort));
        config.addMultiMapConfig(
                new MultiMapConfig("__vertx.subs").setBackupCount(BACKUPS).setValueCollectionType("SET"));
        config.addMapConfig(new MapConfig("__vertx.nodeInfo").setBackupCount(BACKUPS));
        config.getAdvancedNetworkConfig()
                .setEnabled(true)
                .setMemberEndpointConfig(new ServerSocketEndpointConfig()
                        .setPort(settings.port())
                        .setPortAutoIncrement(false)
                        .setReuseAddress(true)
                        .setSocketConnectTimeoutSeconds(CONNECT_SECONDS))
                .setJoin(join(settings, attempt));
        return config;
    }

    static Optional<String> sessionOf(Member member) {
        return Optional.ofNullable(member.getAttribute(NODE_ID));
    }

    static Optional<HostPort> busOf(Member member) {
        return Optional.ofNullable(member.getAttribute(BUS_PORT))
                .map(port -> new HostPort(member.getAddress().getHost(), Integer.parseInt(port)));
    }

    private static JoinConfig join(ClusterSettings settings, JoinAttempt attempt) {
        JoinConfig join = new JoinConfig();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.setTcpIpConfig(
                new NodeDiscovery(settings.seedNodes(), settings.tls().isEnabled(), attempt)
                        .setEnabled(true)
                        .setConnectionTimeoutSeconds(DISCOVERY_SECONDS));
        return join;
    }
}
