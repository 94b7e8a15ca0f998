package io.trivet.cli.admin;

import io.trivet.api.TrivetException;
import io.trivet.auth.OidcProvider;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.login.DeviceFlow;
import io.trivet.cli.login.Login;
import io.trivet.cli.login.LoginFile;
import io.trivet.cli.login.ProviderClient;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.client.impl.CallerUsers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands {@code trivet login} and {@code trivet logout}. They also work with a token that has expired. */
public abstract class LoginCommands extends ClientCommand {
    LoginFile file;

    @Override
    protected final TrivetClientOptions clientOptions(Map<String, String> environment) {
        TrivetClientOptions cluster = shared.withoutToken(environment);
        file = shared.loginFile(environment, cluster)
                .orElseThrow(() -> CliFailure.usage("Set HOME, because your sign-ins are kept in ~/.config/trivet."));
        if (shared.bypassesClientFile(environment)) {
            streams.tell("Warning: your client file lacks this URL, so commands without the URL use the file's token.");
        }
        return cluster;
    }

    @Command(
            description = {
                "Signs you in to a cluster at its OpenID Connect provider.",
                "Later commands for this cluster use and renew that token, unless you give them another token."
            },
            footer = "  trivet login --url https://trivet.example.com:8000")
    public static final class SignIn extends LoginCommands {
        @Option(
                names = "--provider-cacert",
                paramLabel = "FILE",
                description = "The provider's authority, if Java does not trust it.")
        private File authorities;

        @Override
        protected int run() {
            options.getAddresses().forEach(SignIn::requireEncryption);
            JsonObject provider = askClusterForProvider();
            file.requireOwnClient(provider);
            streams.tell("Signing in to " + String.join(",", options.getAddresses()) + " with the client '"
                    + provider.getString("client_id") + "' of " + provider.getString("issuer") + ".");
            Login login = DeviceFlow.run(vertx, provider, streams);
            JsonObject identity = whoAmI(login);
            file.update(old -> Optional.of(login));
            String users =
                    CallerUsers.of(identity).map(user -> user.getString("name")).collect(Collectors.joining(", "));
            return printResult(
                    identity, () -> streams.printFields("Signed in as " + identity.getString("person") + ": " + users));
        }

        /** A node names its provider when it refuses a request without a token. */
        private JsonObject askClusterForProvider() {
            Object named = client.admin()
                    .whoami()
                    .mapEmpty()
                    .recover(cause -> cause instanceof TrivetException refusal && refusal.status() == 401
                            ? Future.succeededFuture(refusal.problem().get("sign_in"))
                            : Future.failedFuture(cause))
                    .await();
            if (!(named instanceof Map<?, ?> fields)) {
                throw new CliFailure(
                        CliFailure.NOT_DONE,
                        "This cluster offers you no sign-in. It needs the settings OIDC_ISSUER and OIDC_CLIENT_ID.");
            }
            JsonObject provider = JsonObject.of(
                    "issuer", fields.get("issuer"), "client_id", fields.get("client_id"), "scope", fields.get("scope"));
            requireEncryption(provider.getString("issuer", ""));
            return authorities == null ? provider : provider.put("cacert", authorities.getAbsolutePath());
        }

        /** Otherwise anyone on the network could read the token, or name another provider. */
        private static void requireEncryption(String url) {
            if (!OidcProvider.isSecure(URI.create(url))) {
                throw CliFailure.usage("A sign-in needs https:// beyond loopback, but the URL is " + url + ".");
            }
        }

        private JsonObject whoAmI(Login login) {
            TrivetClient signedIn =
                    TrivetClient.create(vertx, new TrivetClientOptions(options).setToken(login.accessToken()));
            try {
                return signedIn.admin().whoami().eventually(signedIn::close).await();
            } catch (TrivetException refusal) {
                throw new CliFailure(CliFailure.NOT_DONE, "You are not signed in. " + refusal.getMessage());
            }
        }
    }

    @Command(description = "Ends your sign-in to a cluster.", footer = "  trivet logout")
    public static final class SignOut extends LoginCommands {
        @Override
        protected int run() {
            Login login = file.read()
                    .orElseThrow(() -> new CliFailure(CliFailure.NOT_FOUND, "You are not signed in to this cluster."));
            file.update(old -> Optional.empty());
            try {
                new ProviderClient(login.provider()).revoke(login);
            } catch (CliFailure failure) {
                streams.tell("Your tokens are deleted, but a copy of them may still work. " + failure.getMessage());
            }
            return done(new JsonObject(), "Signed out.");
        }
    }
}
