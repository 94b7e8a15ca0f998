package io.trivet.server;

import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.WatchSettings;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import java.util.ArrayList;
import java.util.List;

/** What every process is told, whatever it is for. */
public record ServerSettings(
        NodeSettings node, HttpApiSettings api, WatchSettings watch, FailureDetectionSettings detection) {
    /** These settings, and those of one kind of process. */
    public static List<SettingGroup> groupsWith(SettingGroup... own) {
        List<SettingGroup> groups = new ArrayList<>(NodeSettings.GROUPS);
        groups.add(HttpApiSettings.GROUP);
        groups.add(WatchSettings.GROUP);
        groups.add(FailureDetectionSettings.GROUP);
        groups.addAll(List.of(own));
        return List.copyOf(groups);
    }

    public static ServerSettings read(Configuration configuration) {
        NodeSettings node = NodeSettings.read(configuration);
        return new ServerSettings(
                node,
                HttpApiSettings.read(configuration, node.http()),
                WatchSettings.read(configuration),
                FailureDetectionSettings.read(configuration));
    }
}
