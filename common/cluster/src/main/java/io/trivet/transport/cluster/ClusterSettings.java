package io.trivet.transport.cluster;

import io.trivet.settings.Configuration;
import io.trivet.settings.HostPort;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings with which a node finds other nodes and is found by them. */
public record ClusterSettings(
        String name,
        String host,
        int port,
        List<HostPort> seedNodes,
        Optional<Integer> busPort,
        Duration evictAfter,
        ClusterTlsSettings tls) {
    private static final int NO_PORT = -1;
    private static final int MAX_PORT = 65_535;
    private static final int BUS_PORT_OFFSET = 100;

    private static final SettingType<Duration> EVICTION = SettingType.DURATION.where(
            time -> time.toSeconds() >= 5 && time.toSeconds() <= 60 && time.toMillisPart() == 0,
            "a duration from 5s to 60s, in whole seconds");

    private static final Setting<String> CLUSTER_NAME = Setting.of(
            "CLUSTER_NAME", SettingType.NAME, "trivet", "Only nodes with the same cluster name join each other.");
    private static final Setting<String> CLUSTER_HOST = Setting.of(
            "CLUSTER_HOST",
            SettingType.TEXT,
            "127.0.0.1",
            "The address at which this node listens for other nodes. It is also announced to them.");
    private static final Setting<Integer> CLUSTER_PORT = Setting.of(
            "CLUSTER_PORT",
            new SettingType<>(
                    SettingType.PORT.allowedValues() + ", or off",
                    text -> text.equals("off") ? NO_PORT : SettingType.PORT.parse(text)),
            "5701",
            "The port on which nodes find each other (Hazelcast). With `off`, the node stays alone, as with `--dev`.");
    private static final Setting<List<HostPort>> SEED_NODES = Setting.of(
            "SEED_NODES",
            SettingType.listOf(SettingType.HOST_PORT),
            "127.0.0.1:5701",
            "The nodes to contact first, each with its `CLUSTER_PORT`. List all controllers and a"
                    + " few workers. A host name stands for all its addresses.");
    private static final Setting<Optional<Integer>> BUS_PORT = Setting.optional(
            "BUS_PORT",
            SettingType.PORT_OR_ANY,
            "The port for messages between nodes (the event bus). The default is `CLUSTER_PORT` plus 100, or any free"
                    + " port if that one is taken. Keep the same distance from `CLUSTER_PORT` on all nodes.");
    private static final Setting<Duration> EVICT_AFTER = Setting.of(
            "EVICT_AFTER",
            EVICTION,
            "5s",
            "Hazelcast drops a node that is silent for this long, and takes it back later. Messages between"
                    + " nodes do not depend on that. Use the same value on all nodes.");

    private static final SettingGroup.Rule HOST_IS_NOT_WILDCARD = new SettingGroup.Rule(
            List.of(CLUSTER_HOST),
            settings -> !List.of("0.0.0.0", "::", "[::]").contains(settings.get(CLUSTER_HOST)),
            "CLUSTER_HOST cannot be a wildcard address. Use an address that other nodes can reach.");
    private static final SettingGroup.Rule PORTS_DIFFER = new SettingGroup.Rule(
            List.of(CLUSTER_PORT, BUS_PORT),
            settings -> !settings.get(BUS_PORT).equals(Optional.of(settings.get(CLUSTER_PORT))),
            "CLUSTER_PORT and BUS_PORT are the same. Use two different ports.");

    public static final SettingGroup GROUP = new SettingGroup(
            "Cluster",
            List.of(
                    CLUSTER_NAME,
                    CLUSTER_HOST,
                    CLUSTER_PORT,
                    SEED_NODES,
                    BUS_PORT,
                    EVICT_AFTER,
                    ClusterTlsSettings.CLUSTER_CERTS,
                    ClusterTlsSettings.CLUSTER_CERT_NAME,
                    ClusterTlsSettings.CLUSTER_TLS),
            List.of(HOST_IS_NOT_WILDCARD, PORTS_DIFFER, ClusterTlsSettings.ON_OR_OFF));

    public ClusterSettings {
        seedNodes = List.copyOf(seedNodes);
    }

    /** Whether this node opens no cluster ports, and contacts no other node. */
    public boolean isAlone() {
        return port == NO_PORT;
    }

    /** Returns the bus port of a node with this cluster port, if its two ports are as far apart as this node's. */
    Optional<Integer> expectedBusPort(int clusterPort) {
        int expected = clusterPort + busPort.map(own -> own - port).orElse(BUS_PORT_OFFSET);
        boolean isUsable =
                expected > 0 && expected <= MAX_PORT && seedNodes.stream().noneMatch(seed -> seed.port() == expected);
        return isUsable && !busPort.equals(Optional.of(0)) ? Optional.of(expected) : Optional.empty();
    }

    public static ClusterSettings read(Configuration configuration) {
        return new ClusterSettings(
                configuration.get(CLUSTER_NAME),
                configuration.get(CLUSTER_HOST),
                configuration.get(CLUSTER_PORT),
                configuration.get(SEED_NODES),
                configuration.get(BUS_PORT),
                configuration.get(EVICT_AFTER),
                ClusterTlsSettings.read(configuration));
    }
}
