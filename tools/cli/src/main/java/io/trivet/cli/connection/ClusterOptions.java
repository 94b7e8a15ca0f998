package io.trivet.cli.connection;

import io.trivet.cli.login.Login;
import io.trivet.cli.login.LoginFile;
import io.trivet.cli.login.RenewingToken;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.client.TrivetClientOptions;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The options of every command that calls a cluster. Nodes must ignore each variable here: see their Configuration. */
public final class ClusterOptions {
    private static final String DEFAULT_URL = "http://127.0.0.1:8000";
    private static final int MAX_TOKEN_BYTES = 64 << 10;

    @Option(
            names = {"-o", "--output"},
            order = 1,
            paramLabel = "FORMAT",
            description = "text (default) or json.")
    private Format format = Format.TEXT;

    @Option(
            names = "--url",
            order = 2,
            paramLabel = "URL[,URL]",
            description = "One or more nodes.%nDefault: TRIVET_URL, the client file, or " + DEFAULT_URL + ".")
    private String url;

    @Option(
            names = "--load-balancer",
            order = 3,
            description = "Sends all requests to the given URL, and never straight to other nodes.")
    private boolean loadBalancer;

    @Option(
            names = "--timeout",
            order = 4,
            paramLabel = "TIME",
            description = "The limit for each request with its retries. Default: 5s.")
    private Duration timeout = Duration.ofSeconds(5);

    // No option takes the token itself, because other users can see the arguments of a process.
    @Option(
            names = "--token-file",
            order = 5,
            paramLabel = "FILE",
            description = "A file with your token. Default: TRIVET_TOKEN or TRIVET_TOKEN_FILE.")
    private File tokenFile;

    @Option(
            names = "--cacert",
            order = 6,
            paramLabel = "FILE",
            description = "The authorities to trust. Default: TRIVET_CACERT.")
    private File authorities;

    @Option(
            names = "--cert",
            order = 7,
            paramLabel = "FILE",
            description = "Your client certificate. Default: TRIVET_CERT.")
    private File certificate;

    @Option(names = "--key", order = 8, paramLabel = "FILE", description = "Its private key. Default: TRIVET_KEY.")
    private File privateKey;

    private String emergencyAdvice = "";

    /** Returns null for an unknown name. */
    public static OptionSpec find(String name) {
        return CommandSpec.forAnnotatedObject(new ClusterOptions()).findOption(name);
    }

    /** Ignores TRIVET_URL, which a script may have set for other commands while 'trivet users' changes a file. */
    public boolean namesCluster(Map<String, String> environment) {
        return url != null || tokenFile != null || ClientFile.find(environment).isPresent();
    }

    public boolean json() {
        return format == Format.JSON;
    }

    /** Ignores TRIVET_URL and the default, which stand for the cluster and not for a certain node. */
    public String requireOneUrl() {
        if (url == null || url.contains(",")) {
            throw CliFailure.usage("Name exactly one node with --url. Nothing was changed.");
        }
        return url.strip();
    }

    public TrivetClientOptions toClientOptions(Map<String, String> environment, StandardStreams streams) {
        TrivetClientOptions options = withoutToken(environment);
        if (tokenFile != null) {
            return withTokenOf(tokenFile, "--token-file", options);
        }
        return choose(null, environment.get("TRIVET_TOKEN"))
                .map(options::setToken)
                .or(() -> choose(null, environment.get("TRIVET_TOKEN_FILE"))
                        .map(path -> withTokenOf(new File(path), "TRIVET_TOKEN_FILE", options)))
                .orElseGet(() -> withSavedToken(environment, options, streams));
    }

    /** Says how to get past a sign-in that the cluster refuses. It is empty without a sign-in or a client file. */
    public String emergencyAdvice() {
        return emergencyAdvice;
    }

    /** Whether the user has a client file that lacks the URL, and so may be for another cluster. */
    public boolean bypassesClientFile(Map<String, String> environment) {
        return ClientFile.find(environment).isPresent()
                && clientFile(environment).isEmpty();
    }

    /** A sign-in wins, because the client file usually has the token of the emergency operator. */
    private TrivetClientOptions withSavedToken(
            Map<String, String> environment, TrivetClientOptions options, StandardStreams streams) {
        Optional<Path> ofClientFile =
                clientFile(environment).flatMap(ClientFile::token).filter(unused -> options.getCertPath() == null);
        Optional<LoginFile> logins = loginFile(environment, options);
        Optional<Login> login = logins.flatMap(LoginFile::read);
        if (login.isPresent()) {
            emergencyAdvice = ofClientFile
                    .map(path -> " To use the emergency token of your client file instead, add: --token-file " + path)
                    .orElse("");
            return options.setTokenSupplier(new RenewingToken(logins.get(), login.get(), emergencyAdvice));
        } else if (ofClientFile.isEmpty()) {
            return options;
        }
        logins.flatMap(LoginFile::findSimilar)
                .ifPresent(urls -> streams.tell("Warning: this command uses the token of your client file, because your"
                        + " sign-in at " + urls + " has other URLs or certificates. Run 'trivet login' without them."));
        return withTokenOf(ofClientFile.get().toFile(), "the client file's 'token_file'", options);
    }

    public TrivetClientOptions withoutToken(Map<String, String> environment) {
        Optional<ClientFile> file = clientFile(environment);
        Optional<String> caPath = choose(authorities, environment.get("TRIVET_CACERT"))
                .or(() -> file.flatMap(ClientFile::authorities).map(Path::toString));
        return new TrivetClientOptions()
                .setAddresses(
                        urls(environment).or(() -> file.map(ClientFile::urls)).orElse(List.of(DEFAULT_URL)))
                .setLoadBalancer(loadBalancer)
                .setTimeout(timeout)
                .setCaPath(caPath.orElse(null))
                .setCertPath(choose(certificate, environment.get("TRIVET_CERT")).orElse(null))
                .setKeyPath(choose(privateKey, environment.get("TRIVET_KEY")).orElse(null));
    }

    /** The client follows a regular file, but a pipe can be read only once. */
    private static TrivetClientOptions withTokenOf(File file, String origin, TrivetClientOptions options) {
        String token = readToken(file, origin);
        return file.isFile() ? options.setTokenFile(file.getPath()) : options.setToken(token);
    }

    /** Returns empty if the user has no home directory. */
    public Optional<LoginFile> loginFile(Map<String, String> environment, TrivetClientOptions cluster) {
        List<String> knownNodes = clientFile(environment).map(ClientFile::urls).orElse(List.of());
        return ClientFile.ofUser(environment)
                .map(file -> LoginFile.of(file.resolveSibling("logins.json"), cluster, knownNodes));
    }

    private Optional<List<String>> urls(Map<String, String> environment) {
        return choose(url, environment.get("TRIVET_URL"))
                .map(list -> Stream.of(list.split(",")).map(String::strip).toList());
    }

    /** The file's token must never go to another cluster. */
    private Optional<ClientFile> clientFile(Map<String, String> environment) {
        return ClientFile.find(environment)
                .filter(found -> found.urls().containsAll(urls(environment).orElse(List.of())));
    }

    private static Optional<String> choose(Object option, String variable) {
        return Optional.ofNullable(Objects.toString(option, variable == null || variable.isBlank() ? null : variable));
    }

    private static String readToken(File file, String origin) {
        try (InputStream in = new BufferedInputStream(new FileInputStream(file))) {
            String token = new String(in.readNBytes(MAX_TOKEN_BYTES), StandardCharsets.UTF_8).strip();
            if (token.isEmpty()) {
                throw CliFailure.usage("The file " + file + " is empty, but " + origin + " needs your token in it.");
            }
            return token;
        } catch (IOException failure) {
            // A path that does not exist may be the token itself.
            String reason = file.exists() ? failure.getMessage() : "no such file. It needs a file that has the token";
            throw CliFailure.usage("Cannot read " + origin + ": " + reason + ".");
        }
    }

    public enum Format {
        TEXT,
        JSON;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
