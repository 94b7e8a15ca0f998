package io.trivet.auth;

import io.netty.util.NetUtil;
import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An OpenID Connect provider whose tokens a node accepts.
 *
 * @param prefix starts this provider's subjects and groups in the entries of users. It is empty for the provider of
 *     {@code OIDC_ISSUER}, and the name with {@code ::} for any other.
 * @param authorities a PEM file that replaces Java's certificate authorities
 */
public record OidcProvider(
        String prefix,
        URI issuer,
        String audience,
        Optional<Path> authorities,
        String subjectClaim,
        String groupsClaim) {
    private static final Pattern PREFIX = Pattern.compile("[a-z][a-z0-9-]*::");

    static final Setting<Optional<URI>> OIDC_ISSUER = Setting.optional(
            "OIDC_ISSUER",
            SettingType.URL.where(
                    url -> isSecure(url) && url.getQuery() == null && url.getFragment() == null,
                    "an https URL without a query; http works only for loopback"),
            "If set, tokens of this OpenID Connect provider are accepted. It must equal their `iss` claim.");
    private static final Setting<Optional<String>> OIDC_AUDIENCE = Setting.optional(
            "OIDC_AUDIENCE",
            SettingType.TEXT,
            "The value that a token's `aud` claim must contain. Required with `OIDC_ISSUER`.");
    private static final Setting<Optional<Path>> OIDC_CA = Setting.optional(
            "OIDC_CA",
            SettingType.PATH,
            "A PEM file with the provider's certificate authority. The default is Java's trust store.");
    private static final Setting<String> OIDC_SUBJECT_CLAIM = Setting.of(
            "OIDC_SUBJECT_CLAIM",
            SettingType.TEXT,
            "sub",
            "The claim that identifies a token's owner. Owners must not be able to change it.");
    private static final Setting<String> OIDC_GROUPS_CLAIM = Setting.of(
            "OIDC_GROUPS_CLAIM",
            SettingType.TEXT,
            "groups",
            "The claim with the owner's groups. Dots select a nested claim, as in `realm_access.roles`.");

    private static final SettingGroup.Rule HAS_AUDIENCE = new SettingGroup.Rule(
            List.of(OIDC_ISSUER, OIDC_AUDIENCE),
            settings -> settings.get(OIDC_ISSUER).isEmpty()
                    || settings.get(OIDC_AUDIENCE).isPresent(),
            "OIDC_ISSUER needs OIDC_AUDIENCE. Otherwise tokens for other applications would be accepted.");
    private static final SettingGroup.Rule HAS_ISSUER = new SettingGroup.Rule(
            List.of(OIDC_ISSUER, OIDC_AUDIENCE, OIDC_CA),
            settings -> settings.get(OIDC_ISSUER).isPresent()
                    || settings.get(OIDC_AUDIENCE).isEmpty()
                            && settings.get(OIDC_CA).isEmpty(),
            "OIDC_AUDIENCE and OIDC_CA need OIDC_ISSUER. Set it, or remove them.");

    static final SettingGroup GROUP = new SettingGroup(
            "OpenID Connect",
            List.of(OIDC_ISSUER, OIDC_AUDIENCE, OIDC_CA, OIDC_SUBJECT_CLAIM, OIDC_GROUPS_CLAIM),
            List.of(HAS_AUDIENCE, HAS_ISSUER));

    /** Returns empty if no provider is set. */
    static Optional<OidcProvider> read(String prefix, Configuration configuration) {
        return configuration
                .get(OIDC_ISSUER)
                .map(issuer -> new OidcProvider(
                        prefix,
                        issuer,
                        configuration.get(OIDC_AUDIENCE).orElseThrow(),
                        configuration.get(OIDC_CA),
                        configuration.get(OIDC_SUBJECT_CLAIM),
                        configuration.get(OIDC_GROUPS_CLAIM)));
    }

    /** Parses a name and the provider's settings, as in {@code pods issuer=https://a.example audience=trivet}. */
    static OidcProvider parse(String text) {
        String[] words = text.split("\\s+");
        String prefix = words[0] + "::";
        JsonObject fields = new JsonObject();
        for (int i = 1; i < words.length; i++) {
            String[] field = words[i].split("=", 2);
            fields.put("OIDC_" + field[0].toUpperCase(Locale.ROOT), field.length == 2 ? field[1] : "");
        }
        try {
            return read(prefix, Configuration.read(fields, Map.of(), List.of(GROUP)))
                    .filter(provider -> PREFIX.matcher(prefix).matches())
                    .orElseThrow(IllegalArgumentException::new);
        } catch (InvalidSettingsException invalid) {
            throw new IllegalArgumentException(invalid);
        }
    }

    /**
     * Returns a subject or group of this provider as the entries of users spell it. The provider without a prefix must
     * not imitate another provider, even one that this node's settings lack. So such a name gives an empty result.
     */
    public Optional<String> qualify(String name) {
        return prefix.isEmpty() && PREFIX.matcher(name).lookingAt() ? Optional.empty() : Optional.of(prefix + name);
    }

    /** Returns whether a response from this URL is safe from changes on the network. Resolves no names. */
    public static boolean isSecure(URI url) {
        String host = url.getHost();
        if (host == null || url.getUserInfo() != null) {
            return false;
        }
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        boolean loopback = host.equals("localhost") || address != null && address.isLoopbackAddress();
        return "https".equals(url.getScheme()) || "http".equals(url.getScheme()) && loopback;
    }
}
