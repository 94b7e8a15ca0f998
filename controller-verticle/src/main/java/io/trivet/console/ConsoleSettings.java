package io.trivet.console;

import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * What the console has to know of who runs the cluster.
 *
 * @param faultServer where parts of the cluster are paused, killed and started, if there is somebody who can
 * @param faultServerKey that the switchboard asks for
 * @param command what is typed before {@code pause w2} to do the same by hand
 */
public record ConsoleSettings(Optional<URI> faultServer, Optional<String> faultServerKey, Optional<String> command) {
    private static final Setting<Optional<URI>> SWITCHBOARD = Setting.optional(
            "CONSOLE_FAULT_SERVER",
            SettingType.URL,
            "The URL of the service that pauses, kills and starts nodes for the console's"
                    + " buttons. `deploy/local` sets it.");
    private static final Setting<Optional<String>> SWITCHBOARD_KEY = Setting.optional(
                    "CONSOLE_FAULT_SERVER_KEY",
                    SettingType.TEXT,
                    "The secret for `CONSOLE_FAULT_SERVER`. Every user of this controller's console" + " receives it.")
            .asSecret();
    private static final Setting<Optional<String>> COMMAND = Setting.optional(
            "CONSOLE_COMMAND",
            SettingType.TEXT,
            "Without `CONSOLE_FAULT_SERVER`, the console shows commands instead of buttons. This"
                    + " is their prefix, such as `docker compose`.");
    private static final SettingGroup.Rule KEY_FITS = new SettingGroup.Rule(
            List.of(SWITCHBOARD, SWITCHBOARD_KEY),
            settings -> settings.get(SWITCHBOARD).isPresent()
                    == settings.get(SWITCHBOARD_KEY).isPresent(),
            "CONSOLE_FAULT_SERVER and CONSOLE_FAULT_SERVER_KEY belong together. Set both or neither.");

    public static final SettingGroup GROUP =
            new SettingGroup("Console", List.of(SWITCHBOARD, SWITCHBOARD_KEY, COMMAND), List.of(KEY_FITS));

    public static ConsoleSettings read(Configuration configuration) {
        return new ConsoleSettings(
                configuration.get(SWITCHBOARD), configuration.get(SWITCHBOARD_KEY), configuration.get(COMMAND));
    }

    /** For the page. */
    JsonObject toJson() {
        JsonObject json = new JsonObject();
        faultServer.ifPresent(url -> json.put("switchboard", url.toString()));
        faultServerKey.ifPresent(text -> json.put("switchboard_key", text));
        command.ifPresent(text -> json.put("command", text));
        return json;
    }
}
