package io.trivet.console;

import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Tells the console how to pause, kill and start nodes: through a fault server, or by showing a command.
 *
 * @param command the prefix of such commands, for example {@code docker compose}
 */
public record ConsoleSettings(Optional<URI> faultServer, Optional<String> faultServerKey, Optional<String> command) {
    private static final Setting<Optional<URI>> FAULT_SERVER = Setting.optional(
            "CONSOLE_FAULT_SERVER",
            SettingType.URL,
            "The URL of the service that pauses, kills and starts nodes for the console's"
                    + " buttons. `deploy/local` sets it.");
    private static final Setting<Optional<String>> FAULT_SERVER_KEY = Setting.optional(
                    "CONSOLE_FAULT_SERVER_KEY",
                    SettingType.TEXT,
                    "The secret for `CONSOLE_FAULT_SERVER`. The console gives it to every operator with all keys.")
            .asSecret();
    private static final Setting<Optional<String>> COMMAND = Setting.optional(
            "CONSOLE_COMMAND",
            SettingType.TEXT,
            "Without `CONSOLE_FAULT_SERVER`, the console shows commands instead of buttons. This"
                    + " is their prefix, such as `docker compose`.");
    private static final SettingGroup.Rule BOTH_OR_NEITHER = new SettingGroup.Rule(
            List.of(FAULT_SERVER, FAULT_SERVER_KEY),
            settings -> settings.get(FAULT_SERVER).isPresent()
                    == settings.get(FAULT_SERVER_KEY).isPresent(),
            "CONSOLE_FAULT_SERVER and CONSOLE_FAULT_SERVER_KEY belong together. Set both or neither.");

    public static final SettingGroup GROUP =
            new SettingGroup("Console", List.of(FAULT_SERVER, FAULT_SERVER_KEY, COMMAND), List.of(BOTH_OR_NEITHER));

    public static ConsoleSettings read(Configuration configuration) {
        return new ConsoleSettings(
                configuration.get(FAULT_SERVER), configuration.get(FAULT_SERVER_KEY), configuration.get(COMMAND));
    }

    boolean isDemonstration() {
        return faultServer.isPresent() || command.isPresent();
    }

    /** Only operators with all keys may cause faults. */
    JsonObject toJson(List<User> users) {
        JsonObject json = new JsonObject();
        if (users.stream().noneMatch(user -> user.has(Privilege.ADMIN))) {
            return json;
        }
        faultServer.ifPresent(url -> json.put("fault_server", url.toString()));
        faultServerKey.ifPresent(text -> json.put("fault_server_key", text));
        command.ifPresent(text -> json.put("command", text));
        return json;
    }
}
