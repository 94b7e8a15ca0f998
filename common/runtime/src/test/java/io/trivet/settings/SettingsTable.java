package io.trivet.settings;

import java.util.List;
import java.util.stream.Collectors;

/** Renders settings as the Markdown tables of the settings reference. */
public final class SettingsTable {
    private SettingsTable() {}

    public static String markdown(List<SettingGroup> groups) {
        return groups.stream().map(SettingsTable::section).collect(Collectors.joining("\n"));
    }

    private static String section(SettingGroup group) {
        String rows = group.settings().stream().map(SettingsTable::row).collect(Collectors.joining());
        return "## " + group.title() + "\n\n| Setting | Default | Allowed values | Description |\n|---|---|---|---|\n"
                + rows;
    }

    private static String row(Setting<?> setting) {
        String defaultText = setting.defaultText()
                .map(text -> "`" + text + "`")
                .orElse(setting.isRequired() ? "**required**" : "none");
        return "| `" + setting.name() + "` | " + defaultText + " | "
                + setting.type().allowedValues() + " | " + setting.description() + " |\n";
    }
}
