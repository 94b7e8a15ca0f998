package io.trivet.local.cluster;

import io.trivet.auth.OidcNames;
import io.trivet.auth.StoredToken;
import io.trivet.auth.User;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.auth.UsersFileEditor;
import io.trivet.certs.AtomicFiles;
import io.trivet.certs.CertsCommand;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Creates the certificates, the users file and the operator's token of a local cluster, and gives access to it. */
public final class LocalSecurity {
    private static final String OPERATOR = "local";
    private static final Duration TOKEN_LIFETIME = Duration.ofDays(365);
    private static final Duration RENEW_WITHIN = Duration.ofDays(30);

    private final TlsMode mode;
    private final Path certificates;
    private final Path authorities;
    private final Path usersFile;
    private final Path tokenFile;
    private HttpAccess access;

    public LocalSecurity(ClusterDirectory directory, TlsMode mode) {
        this.mode = mode;
        this.certificates = directory.path().resolve("certs");
        this.authorities = certificates.resolve("ca.crt");
        this.usersFile = directory.path().resolve("users.json");
        this.tokenFile = directory.path().resolve("token");
    }

    /** Creates the certificates that are missing, and renews those that expire soon. */
    public void prepareCertificates(List<NodeSpec> nodes) {
        if (mode != TlsMode.OFF) {
            List<String> arguments = new ArrayList<>(
                    List.of("create", "--out=" + certificates, "--renew-within=" + RENEW_WITHIN.toDays()));
            nodes.forEach(node -> arguments.add(node.name()));
            StringWriter errors = new StringWriter();
            CommandLine certs = new CommandLine(new CertsCommand())
                    .setOut(new PrintWriter(Writer.nullWriter()))
                    .setErr(new PrintWriter(errors));
            if (certs.execute(arguments.toArray(String[]::new)) != 0) {
                throw new UserError(
                        "Cannot create the certificates: " + errors.toString().strip());
            }
        }
    }

    /** Issues a token, unless the saved token belongs to an operator and does not expire soon. Other users are kept. */
    public void prepareToken() {
        if (!mode.usesHttps()) {
            return;
        }
        UsersFileEditor editor = new UsersFileEditor(usersFile, AtomicFiles::replace);
        List<UserEntry> users = Files.exists(usersFile) ? editor.read() : List.of();
        if (Files.exists(tokenFile) && isLastingOperatorToken(readToken(), users)) {
            return;
        }
        String token = StoredToken.randomToken();
        StoredToken stored = StoredToken.of(
                token, Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(TOKEN_LIFETIME));
        if (users.stream().anyMatch(entry -> entry.user().name().equals(OPERATOR))) {
            editor.addToken(OPERATOR, stored);
        } else {
            User operator = User.of(OPERATOR, UserRole.OPERATOR, Optional.empty(), Optional.empty());
            editor.add(new UserEntry(operator, List.of(stored), Optional.empty(), OidcNames.NONE, true));
        }
        ClusterDirectory.writeAtomically(tokenFile, token);
    }

    private static boolean isLastingOperatorToken(String token, List<UserEntry> users) {
        StoredToken wanted = StoredToken.of(token, Instant.now().plus(RENEW_WITHIN));
        return users.stream()
                .filter(entry -> entry.user().role() == UserRole.OPERATOR)
                .flatMap(entry -> entry.tokens().stream())
                .anyMatch(stored -> stored.sha256().equals(wanted.sha256())
                        && stored.expires().isAfter(wanted.expires()));
    }

    JsonObject settings(NodeSpec node) {
        String own = certificates.resolve(node.name()).toString();
        return switch (mode) {
            case OFF -> new JsonObject();
            case CLUSTER -> JsonObject.of("CLUSTER_CERTS", own);
            case ALL -> JsonObject.of("CLUSTER_CERTS", own, "HTTP_CERTS", own, "USERS_FILE", usersFile.toString());
        };
    }

    /** Reads the files at the first call, so that you can stop a cluster whose files are missing. */
    public synchronized HttpAccess access() {
        if (access == null) {
            access = mode.usesHttps()
                    ? HttpAccess.of(Optional.of(authorities), Optional.of(readToken()))
                    : HttpAccess.PLAIN;
        }
        return access;
    }

    private String readToken() {
        try {
            return Files.readString(tokenFile).lines().findFirst().orElse("").strip();
        } catch (IOException e) {
            throw unusableToken("Cannot read the token (" + e + ").");
        }
    }

    /** Returns the authority's file and the token, if clients need them. */
    public JsonObject clientCredentials() {
        return mode.usesHttps() ? JsonObject.of("ca", authorities.toString(), "token", readToken()) : new JsonObject();
    }

    public UserError rejectedToken() {
        return unusableToken("The cluster does not accept this command's token.");
    }

    public UserError unusableToken(String reason) {
        return new UserError(reason + " Put an operator's token into " + tokenFile
                + ", or get a new token with 'down' and then 'up --secure'.");
    }

    /** Returns the start of a command that the user can copy. It does not show the token. */
    public String curlCommand() {
        return mode.usesHttps()
                ? "curl --cacert %s --oauth2-bearer \"$(cat %s)\""
                        .formatted(
                                ClusterDirectory.quoteForShell(authorities), ClusterDirectory.quoteForShell(tokenFile))
                : "curl";
    }

    /** Returns the options that {@code trivet} needs, with a leading space. */
    public String clientOptions() {
        return mode.usesHttps()
                ? " --cacert %s --token-file %s"
                        .formatted(
                                ClusterDirectory.quoteForShell(authorities), ClusterDirectory.quoteForShell(tokenFile))
                : "";
    }

    /** Returns a paragraph for the welcome text. */
    public String describe() {
        return switch (mode) {
            case OFF -> "";
            case CLUSTER -> "\nThe nodes use TLS with each other. Clients use plain HTTP, without a token.\n";
            case ALL -> """

                    The nodes use TLS with each other. Clients need HTTPS and a token.
                      Authority:        %s (browsers do not know it, and warn)
                      Operator's token: %s
                      Users:            %s (add more with 'trivet users add --url URL')
                    """.formatted(authorities, tokenFile, usersFile);
        };
    }
}
