package io.trivet.auth;

import io.trivet.core.topology.StoredUsers;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.settings.ReloadingFiles;
import io.trivet.telemetry.Metrics;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds a node's {@link Authenticator} from its settings, and stops the node from serving strangers by accident. */
public final class NodeAuthentication {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAuthentication.class);

    private final Vertx vertx;
    private final AuthSettings settings;
    private final Authenticator authenticator;
    private volatile Supplier<UserDirectory> users = () -> UserDirectory.EMPTY;
    private volatile Consumer<Map<List<String>, Long>> tokenExpiry = times -> {};
    private volatile String fileHash = "";

    public NodeAuthentication(Vertx vertx, AuthSettings settings, Optional<TokenVerifier> verifier) {
        this.vertx = vertx;
        this.settings = settings;
        this.authenticator = new Authenticator(
                settings.token(),
                settings.usersFile().map(file -> () -> users.get()),
                verifier,
                System::currentTimeMillis);
    }

    public Authenticator authenticator() {
        return authenticator;
    }

    /** Call this before {@link #start}. */
    public void registerMetrics(Metrics metrics) {
        tokenExpiry = metrics.changingGauges(
                "token.expiry.timestamp.seconds", "Unix time at which a token of a user expires");
    }

    /**
     * Loads the users file and follows its changes. Fails with an {@link InvalidSettingsException} if the node must not
     * listen.
     */
    public Future<Void> start(String httpHost, boolean https) {
        return vertx.executeBlocking(() -> {
                    checkExposure(httpHost, https);
                    return settings.usersFile().map(this::load);
                })
                .map(loaded -> {
                    loaded.ifPresent(this::follow);
                    return null;
                });
    }

    private void follow(ReloadingFiles<UserDirectory> file) {
        file.onChange(changed -> reportExpiry());
        users = file.watch(vertx);
        reportExpiry();
    }

    /** Call this with the users of each new cluster map. */
    public void useCluster(StoredUsers stored) {
        try {
            if (!authenticator.users().stored().equals(Optional.of(stored))) {
                authenticator.useCluster(stored);
                // Replacing the gauges of many tokens would block the event loop.
                vertx.executeBlocking(Executors.callable(this::reportExpiry), false)
                        .onFailure(cause -> LOG.error("cannot update the metrics of the tokens", cause));
            }
        } catch (IllegalArgumentException invalid) {
            LOG.error("cannot read the cluster's users, so the previous users stay in use: {}", invalid.getMessage());
        }
    }

    private synchronized void reportExpiry() {
        Map<List<String>, Long> times = new HashMap<>();
        for (UserEntry entry : authenticator.users().accepted().entries()) {
            for (StoredToken token : entry.tokens()) {
                List<String> labels = List.of("user", entry.user().name(), "token_id", token.id());
                times.put(labels, token.expires().getEpochSecond());
            }
        }
        tokenExpiry.accept(times);
    }

    private ReloadingFiles<UserDirectory> load(Path file) {
        return ReloadingFiles.load("USERS_FILE", List.of(file), texts -> {
            UserDirectory valid = UsersJson.parse(file, texts.get(file));
            fileHash =
                    HexFormat.of().formatHex(StoredToken.hash(texts.get(file)).array());
            return valid;
        });
    }

    /** The hash of the users file that is in use, or an empty string without a file. */
    public String fileHash() {
        return fileHash;
    }

    private void checkExposure(String host, boolean https) {
        if (authenticator.isEnabled() && settings.off()) {
            LOG.info("HTTP_AUTH=off is ignored, because a token or users are configured");
        }
        if (!authenticator.isEnabled() && settings.ignoredClientToken()) {
            String problem = "TRIVET_TOKEN or TRIVET_TOKEN_FILE is set, but these are only for clients and do not"
                    + " protect this node. To require a token, set TRIVET_OPERATOR_TOKEN. Otherwise unset them.";
            if (!isLoopback(host)) {
                throw new InvalidSettingsException(List.of(problem));
            }
            LOG.warn(problem);
        }
        if (isLoopback(host)) {
            return;
        }
        if (settings.token()
                .filter(token -> token.length() < AuthSettings.MIN_TOKEN_CHARS)
                .isPresent()) {
            throw new InvalidSettingsException(List.of("HTTP_HOST is " + host
                    + ", so other machines could guess the short TOKEN (TRIVET_OPERATOR_TOKEN). Use at least "
                    + AuthSettings.MIN_TOKEN_CHARS
                    + " random characters, such as the output of 'openssl rand -hex 32'."));
        }
        if (!authenticator.isEnabled()) {
            if (!settings.off()) {
                throw new InvalidSettingsException(List.of("HTTP_HOST is " + host
                        + ", so other machines could read and change all keys without a token."
                        + " Set TOKEN (TRIVET_OPERATOR_TOKEN), or set USERS_FILE to a file from 'trivet users add'."
                        + " To serve everyone, set HTTP_AUTH=off."));
            }
            LOG.warn("HTTP_AUTH is off: everyone who reaches the HTTP port can read and change all keys");
        } else if (!https) {
            LOG.warn("tokens cross the network unencrypted; set HTTP_CERTS, unless a proxy encrypts the traffic");
        }
    }

    private static boolean isLoopback(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException unknown) {
            throw new InvalidSettingsException(
                    List.of("HTTP_HOST is " + host + ", which is not a known host. Use an address of this machine."));
        }
    }
}
