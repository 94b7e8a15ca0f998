package io.trivet.server;

import io.trivet.settings.Configuration;
import io.trivet.settings.HttpSettings;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.trivet.telemetry.Logging;
import io.trivet.transport.cluster.ClusterSettings;
import java.util.List;

/**
 * What every process has to know of itself.
 *
 * @param zone where it stands: copies are spread over zones first
 */
public record NodeSettings(
        String name, String zone, Logging.Format logFormat, HttpSettings http, ClusterSettings cluster) {
    private static final Setting<String> NAME = Setting.required(
            "NAME", SettingType.NAME, "The name of this node, such as `w1`. It must be unique in the cluster.");
    private static final Setting<String> ZONE = Setting.of(
            "ZONE",
            SettingType.NAME,
            "default",
            "The failure domain of this node, such as a rack. The replicas of a key are spread" + " over the zones.");
    private static final Setting<Logging.Format> LOG_FORMAT = Setting.of(
            "LOG_FORMAT",
            SettingType.oneOf(Logging.Format.class),
            "text",
            "The format of the log: lines of text, or one JSON object per line.");

    private static final SettingGroup SELF = new SettingGroup("Every node", List.of(NAME, ZONE, LOG_FORMAT), List.of());

    /** The settings of every process. */
    public static final List<SettingGroup> GROUPS = List.of(SELF, HttpSettings.GROUP, ClusterSettings.GROUP);

    public static NodeSettings read(Configuration configuration) {
        ClusterSettings cluster = ClusterSettings.read(configuration);
        return new NodeSettings(
                configuration.get(NAME),
                configuration.get(ZONE),
                configuration.get(LOG_FORMAT),
                HttpSettings.read(configuration, cluster.host()),
                cluster);
    }
}
