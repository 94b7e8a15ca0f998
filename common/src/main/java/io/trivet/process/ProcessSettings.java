package io.trivet.process;

import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.WatchSettings;
import io.trivet.node.NodeSettings;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import java.util.ArrayList;
import java.util.List;

/** What every process is told, whatever it is for. */
public record ProcessSettings(
        NodeSettings node, HttpApiSettings rest, WatchSettings watch, DetectionSettings detection) {
    /** These settings, and those of one kind of process. */
    public static List<SettingGroup> groupsWith(SettingGroup... own) {
        List<SettingGroup> groups = new ArrayList<>(NodeSettings.GROUPS);
        groups.add(HttpApiSettings.GROUP);
        groups.add(WatchSettings.GROUP);
        groups.add(DetectionSettings.GROUP);
        groups.addAll(List.of(own));
        return List.copyOf(groups);
    }

    public static ProcessSettings read(Configuration configuration) {
        NodeSettings node = NodeSettings.read(configuration);
        return new ProcessSettings(
                node,
                HttpApiSettings.read(configuration, node.http()),
                WatchSettings.read(configuration),
                DetectionSettings.read(configuration));
    }
}
