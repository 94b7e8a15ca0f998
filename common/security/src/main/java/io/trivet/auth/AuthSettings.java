package io.trivet.auth;

import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The sources of the users that may send HTTP requests.
 *
 * @param token the bearer token of one operator
 * @param off allows a node without users to listen beyond loopback
 * @param ignoredClientToken whether a client's token is set, perhaps in the belief that it protects the node
 */
public record AuthSettings(
        Optional<String> token, Optional<Path> usersFile, OidcSettings oidc, boolean off, boolean ignoredClientToken) {

    /** Applies beyond loopback, because wrong tokens have no rate limit. */
    static final int MIN_TOKEN_CHARS = 16;

    private static final Setting<Optional<String>> TOKEN = Setting.optional(
                    "TOKEN",
                    SettingType.TEXT.where(text -> !text.isBlank(), "a string"),
                    "The token of one operator with all keys. Requests send it in the header `Authorization: Bearer`."
                            + " Beyond loopback, it needs at least " + MIN_TOKEN_CHARS + " characters.")
            .asSecret();
    private static final Setting<Optional<Path>> USERS_FILE = Setting.optional(
            "USERS_FILE",
            SettingType.PATH,
            "The file of users, roles and tokens that `trivet users` writes. Changes need no restart.");
    private static final Setting<Optional<String>> HTTP_AUTH = Setting.optional(
            "HTTP_AUTH",
            SettingType.TEXT.where("off"::equalsIgnoreCase, "off"),
            "Lets a node without any token or user serve HTTP beyond loopback. Everyone is then an operator.");

    private static final SettingGroup.Rule OIDC_HAS_USERS = new SettingGroup.Rule(
            List.of(OidcProvider.OIDC_ISSUER, OidcSettings.OIDC_OTHER_PROVIDERS, USERS_FILE),
            settings -> settings.get(OidcProvider.OIDC_ISSUER).isEmpty()
                            && settings.get(OidcSettings.OIDC_OTHER_PROVIDERS).isEmpty()
                    || settings.get(USERS_FILE).isPresent(),
            "OpenID Connect needs USERS_FILE, which gives the subjects and groups of a provider their roles.");

    public static final SettingGroup GROUP =
            new SettingGroup("Users", List.of(TOKEN, USERS_FILE, HTTP_AUTH), List.of(OIDC_HAS_USERS));

    public static AuthSettings read(Configuration configuration) {
        return new AuthSettings(
                configuration.get(TOKEN),
                configuration.get(USERS_FILE),
                OidcSettings.read(configuration),
                configuration.get(HTTP_AUTH).isPresent(),
                configuration.ignoredClientToken());
    }
}
