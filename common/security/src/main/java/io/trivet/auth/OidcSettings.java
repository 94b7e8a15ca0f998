package io.trivet.auth;

import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The OpenID Connect providers whose tokens a node accepts, and the one at which people sign in. */
public record OidcSettings(List<OidcProvider> providers, Optional<SignIn> signIn) {
    private static final Setting<Optional<String>> OIDC_CLIENT_ID = Setting.optional(
            "OIDC_CLIENT_ID",
            SettingType.TEXT,
            "The public client at `OIDC_ISSUER` for `trivet login` and the console's button **Sign in**."
                    + " Without it, both are off.");
    private static final Setting<String> OIDC_SCOPE = Setting.of(
            "OIDC_SCOPE",
            SettingType.TEXT,
            "openid profile",
            "The scopes that a sign-in asks for. Some providers renew tokens only with `offline_access`.");
    static final Setting<Optional<List<OidcProvider>>> OIDC_OTHER_PROVIDERS = Setting.optional(
            "OIDC_OTHER_PROVIDERS",
            SettingType.listOf(new SettingType<>(
                    "a lowercase name, `issuer=URL audience=TEXT`, and optionally `ca=`, `subject_claim=` and"
                            + " `groups_claim=`",
                    OidcProvider::parse)),
            "Further providers, such as Kubernetes. Each field follows the rules of its setting above.");

    private static final SettingGroup.Rule CLIENT_HAS_ISSUER = new SettingGroup.Rule(
            List.of(OidcProvider.OIDC_ISSUER, OIDC_CLIENT_ID),
            settings -> settings.get(OidcProvider.OIDC_ISSUER).isPresent()
                    || settings.get(OIDC_CLIENT_ID).isEmpty(),
            "OIDC_CLIENT_ID needs OIDC_ISSUER. Set it, or remove OIDC_CLIENT_ID.");
    private static final SettingGroup.Rule PROVIDERS_DIFFER = new SettingGroup.Rule(
            List.of(OidcProvider.OIDC_ISSUER, OIDC_OTHER_PROVIDERS),
            settings -> {
                List<OidcProvider> others = otherProviders(settings);
                Stream<URI> issuers = others.stream().map(OidcProvider::issuer);
                return isUnique(others.stream().map(OidcProvider::prefix).toList())
                        && isUnique(Stream.concat(settings.get(OidcProvider.OIDC_ISSUER).stream(), issuers)
                                .toList());
            },
            "Each provider in OIDC_OTHER_PROVIDERS needs a name and an issuer that no other provider has.");

    public static final SettingGroup GROUP = new SettingGroup(
            "OpenID Connect",
            concat(OidcProvider.GROUP.settings(), List.of(OIDC_CLIENT_ID, OIDC_SCOPE, OIDC_OTHER_PROVIDERS)),
            concat(OidcProvider.GROUP.rules(), List.of(CLIENT_HAS_ISSUER, PROVIDERS_DIFFER)));

    /** The facts that the command line and the console need for a sign-in. None of them is a secret. */
    public record SignIn(URI issuer, String clientId, String scope) {
        public JsonObject toJson() {
            return JsonObject.of("issuer", issuer.toString(), "client_id", clientId, "scope", scope);
        }
    }

    public static OidcSettings read(Configuration configuration) {
        Optional<OidcProvider> main = OidcProvider.read("", configuration);
        return new OidcSettings(
                concat(main.stream().toList(), otherProviders(configuration)),
                configuration
                        .get(OIDC_CLIENT_ID)
                        .map(id -> new SignIn(main.orElseThrow().issuer(), id, configuration.get(OIDC_SCOPE))));
    }

    private static List<OidcProvider> otherProviders(Configuration configuration) {
        return configuration.get(OIDC_OTHER_PROVIDERS).orElse(List.of());
    }

    private static boolean isUnique(List<?> values) {
        return values.stream().distinct().count() == values.size();
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
