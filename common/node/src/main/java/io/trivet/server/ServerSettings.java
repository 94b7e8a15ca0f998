package io.trivet.server;

import io.trivet.audit.AuditSettings;
import io.trivet.auth.AuthSettings;
import io.trivet.auth.OidcSettings;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.doctor.InventorySource;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.WatchSettings;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.node.ClusterNode;
import io.trivet.settings.Configuration;
import io.trivet.settings.HttpListenerSettings;
import io.trivet.settings.HttpsSettings;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.trivet.telemetry.Logging;
import io.trivet.transport.cluster.ClusterSettings;
import io.trivet.transport.message.NodeInventory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that workers and controllers have in common.
 *
 * @param shownSettings all settings that the user has set, with secrets masked
 * @param sharedSettings the settings that a diagnosis compares between nodes
 */
public record ServerSettings(
        String name,
        String zone,
        Duration stopTimeout,
        Logging.Format logFormat,
        Logging.Threshold logLevel,
        Duration logSlowAfter,
        Map<String, String> shownSettings,
        List<NodeInventory.Shared> sharedSettings,
        Optional<AuditSettings> audit,
        HttpListenerSettings http,
        ClusterSettings cluster,
        HttpApiSettings api,

        WatchSettings watch,
        FailureDetectionSettings detection) {
    public static final Setting<Optional<Long>> MEMORY = Setting.optional(
            "MEMORY",
            SettingType.SIZE.where(size -> size >= 512 << 20, "a whole number of MiB or GiB, at least 512MiB"),
            "The memory for this node and its own PostgreSQL. The heap, the caches and PostgreSQL's buffers"
                    + " [follow from it](../how-to/size.md#memory)."
                    + " The default is the limit of the container or service.");

    private static final Setting<String> NAME = Setting.required(
            "NAME", SettingType.NAME, "The name of this node, such as `w1`. It must be unique in the cluster.");
    private static final Setting<String> ZONE = Setting.of(
            "ZONE",
            SettingType.NAME,
            NodeStatus.Node.DEFAULT_ZONE,
            "The failure domain of this node, such as a rack. The replicas of a key are spread over the zones."
                    + " `default` means that the node has no zone.");
    private static final Setting<Duration> STOP_TIMEOUT = Setting.of(
            "STOP_TIMEOUT",
            SettingType.DURATION.where(time -> time.toMillis() <= 90_000, "a duration with a unit, from 0s to 90s"),
            "30s",
            "If a quorum needs a worker, `trivet server` delays its stop for at most this long. With `0s`, it only"
                    + " hands over its partitions.");
    private static final Setting<Logging.Format> LOG_FORMAT = Setting.of(
            "LOG_FORMAT",
            SettingType.oneOf(Logging.Format.class),
            "text",
            "The format of the log: lines of text, or one JSON object per line.");
    private static final Setting<Logging.Threshold> LOG_LEVEL = Setting.of(
            "LOG_LEVEL",
            SettingType.oneOf(Logging.Threshold.class),
            "info",
            "The lowest level that the node logs. `debug` adds many lines, so use it only to find a fault.");
    private static final Setting<Duration> LOG_SLOW_AFTER = Setting.of(
            "LOG_SLOW_AFTER",
            SettingType.DURATION,
            "100ms",
            "The node [logs requests](../how-to/trace-requests.md) that take longer. `0s` turns that off.");

    private static final SettingGroup GROUP = new SettingGroup(
            "Every node", List.of(NAME, ZONE, MEMORY, STOP_TIMEOUT, LOG_FORMAT, LOG_LEVEL, LOG_SLOW_AFTER), List.of());

    /** The common setting groups, followed by the groups of a worker or a controller. */
    public static List<SettingGroup> groupsWith(SettingGroup... roleGroups) {
        List<SettingGroup> groups = new ArrayList<>(List.of(
                GROUP,
                HttpListenerSettings.GROUP,
                HttpsSettings.GROUP,
                AuthSettings.GROUP,
                OidcSettings.GROUP,
                AuditSettings.GROUP,
                ClusterSettings.GROUP,
                HttpApiSettings.GROUP,
                WatchSettings.GROUP,
                FailureDetectionSettings.GROUP));
        groups.addAll(List.of(roleGroups));
        return List.copyOf(groups);
    }

    public ClusterNode.Settings ofNode(int lanes) {
        GatewaySettings gateway =
                GatewaySettings.DEFAULTS.withDefaultTimeout(api.timeouts().requestMillis());
        return new ClusterNode.Settings(name, zone, lanes, gateway, detection);
    }

    public static ServerSettings read(Configuration configuration) {
        ClusterSettings cluster = ClusterSettings.read(configuration);
        HttpListenerSettings http = HttpListenerSettings.read(configuration, cluster.host());
        return new ServerSettings(
                configuration.get(NAME),
                configuration.get(ZONE),
                configuration.get(STOP_TIMEOUT),
                configuration.get(LOG_FORMAT),
                configuration.get(LOG_LEVEL),
                configuration.get(LOG_SLOW_AFTER),
                configuration.explicitValues(),
                InventorySource.sharedSettings(configuration),
                AuditSettings.read(configuration),
                http,
                cluster,
                HttpApiSettings.read(configuration, http, cluster.tls().certificateName()),
                WatchSettings.read(configuration),
                FailureDetectionSettings.read(configuration));
    }
}
