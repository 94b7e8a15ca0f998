package io.trivet.cli.admin;

import io.trivet.api.TrivetException;
import io.trivet.auth.KeyPrefixes;
import io.trivet.auth.OidcNames;
import io.trivet.auth.StoredToken;
import io.trivet.auth.User;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.auth.UsersEditor;
import io.trivet.auth.UsersFileEditor;
import io.trivet.auth.UsersFileException;
import io.trivet.auth.UsersJson;
import io.trivet.certs.AtomicFiles;
import io.trivet.cli.connection.CliRuntime;
import io.trivet.cli.connection.ClusterOptions;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.DurationArgument;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.client.TrivetClient;
import io.trivet.core.data.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The command {@code trivet users}. A new token is alone on standard output, so that scripts can capture it. */
@Command(
        name = "users",
        description = "Manages users and tokens in a running cluster (--cluster), or in a users file.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ${COMMAND-FULL-NAME} add admin --role operator --emergency --file users.json",
            "  ${COMMAND-FULL-NAME} add shop --cluster --role client --read shop/ --write shop/",
            "  ${COMMAND-FULL-NAME} list --cluster",
            "  ${COMMAND-FULL-NAME} add --help"
        })
public final class UsersCommand {
    private static final Path DEFAULT_FILE = Path.of("users.json");

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Uses a users file. The default without a cluster is users.json.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--cluster",
            scope = ScopeType.INHERIT,
            description = "Uses the running cluster. This is the default with --url or a client file.")
    private boolean inCluster;

    private CliRuntime runtime;
    private Map<String, String> environment;
    private StandardStreams streams;

    public void useRuntime(CliRuntime runtime, Map<String, String> environment, StandardStreams streams) {
        this.streams = streams;
        this.runtime = runtime;
        this.environment = environment;
    }

    @Command(
            description = {
                "Adds a user, and prints the user's first token.",
                "Needs a confirmation for the role site, and for all keys, which an operator without prefixes gets."
            })
    int add(
            @Mixin NewUser options,
            @Mixin TokenExpiry expiry,
            @Mixin Confirmation confirmation,
            @Mixin ClusterOptions cluster) {
        return change(cluster, editor -> {
            UserEntry entry = options.toEntry();
            boolean getsAllKeys = entry.user().read().covers(Bytes.EMPTY)
                    || entry.user().write().covers(Bytes.EMPTY)
                    || entry.user().role() == UserRole.SITE;
            confirm(confirmation, "add", cluster, () -> plan(getsAllKeys, "add", entry));
            if (options.noToken || !entry.oidc().equals(OidcNames.NONE)) {
                editor.add(entry);
            } else {
                issue(expiry, token -> editor.add(entry.withTokens(List.of(token))));
            }
            note("Added " + describe(entry.user()) + ".");
        });
    }

    @Command(description = "Replaces the role and the prefixes of a user. The tokens stay valid.")
    int set(@Mixin Permissions permissions, @Mixin Confirmation confirmation, @Mixin ClusterOptions cluster) {
        return change(cluster, editor -> {
            User next = permissions.toUser();
            confirm(
                    confirmation,
                    "set",
                    cluster,
                    () -> plan(true, "change", editor.get(next.name())).and(Stream.of("to " + describe(next))));
            editor.setPermissions(next);
            note("Changed " + describe(next) + ".");
        });
    }

    @Command(description = "Prints a new token for a user. Earlier tokens stay valid.")
    int token(@Parameters(paramLabel = "NAME") String name, @Mixin TokenExpiry expiry, @Mixin ClusterOptions cluster) {
        return change(cluster, editor -> issue(expiry, token -> editor.addToken(name, token)));
    }

    @Command(description = "Revokes one token of a user.")
    int revoke(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "TOKEN_ID", description = "The id that 'list' shows.") String id,
            @Mixin ClusterOptions cluster) {
        return change(cluster, editor -> {
            editor.revokeToken(name, id);
            note("Revoked the token " + id + ".");
        });
    }

    @Command(description = "Removes a user with all tokens.")
    int remove(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin Confirmation confirmation,
            @Mixin ClusterOptions cluster) {
        return change(cluster, editor -> {
            confirm(confirmation, "remove", cluster, () -> plan(true, "remove", editor.get(name)));
            editor.remove(name);
            note("Removed " + name + ".");
        });
    }

    @Command(description = "Shows the users, their permissions and the ids of their tokens.")
    int list(@Mixin ClusterOptions cluster) {
        return run(cluster, editor -> {
            if (cluster.json()) {
                print(UsersJson.toJson(editor.read()).encode());
            } else {
                editor.read().stream().flatMap(UsersCommand::describe).forEach(this::print);
            }
        });
    }

    private static CommandPlan plan(boolean isRisky, String verb, UserEntry entry) {
        return CommandPlan.of(isRisky, verb + " " + describe(entry).findFirst().orElseThrow())
                .and(describe(entry).skip(1));
    }

    private void confirm(Confirmation confirmation, String word, ClusterOptions cluster, Supplier<CommandPlan> plan) {
        confirmation.require(streams, word, () -> plan.get().and(Stream.of("in " + place(cluster))));
    }

    private boolean usesCluster(ClusterOptions cluster) {
        return inCluster || file.isEmpty() && cluster.namesCluster(environment);
    }

    private String place(ClusterOptions cluster) {
        return usesCluster(cluster)
                ? "the cluster at "
                        + cluster.withoutToken(environment).getAddresses().get(0)
                : file.orElse(DEFAULT_FILE).toString();
    }

    private int change(ClusterOptions cluster, Consumer<UsersEditor> command) {
        return run(cluster, editor -> {
            // The cluster may override this file, so a removal there could look done while the user keeps access.
            if (editor instanceof UsersFileEditor
                    && file.isEmpty()
                    && Files.exists(DEFAULT_FILE)
                    && editor.read().stream().anyMatch(UserEntry::emergency)) {
                throw new IllegalArgumentException(
                        "the cluster of " + DEFAULT_FILE + " can store users itself; add --cluster or --file");
            }
            command.accept(editor);
            if (editor instanceof UsersFileEditor) {
                note("Only " + place(cluster) + " has changed. Give it to every node."
                        + " The users of a running cluster take precedence; change those with --cluster.");
            } else {
                note("The change is stored in " + place(cluster) + ".");
            }
        });
    }

    private void runInCluster(ClusterOptions cluster, Consumer<UsersEditor> command) {
        TrivetClient client = TrivetClient.create(runtime.vertx(), cluster.toClientOptions(environment, streams));
        try {
            command.accept(new ClusterUsersEditor(runtime.vertx(), client.admin()));
        } catch (TrivetException failure) {
            throw CliFailure.of(failure);
        } finally {
            client.close().await();
        }
    }

    private int run(ClusterOptions cluster, Consumer<UsersEditor> command) {
        try {
            if (inCluster && file.isPresent()) {
                throw new IllegalArgumentException("--file excludes --cluster");
            } else if (usesCluster(cluster)) {
                runInCluster(cluster, command);
            } else {
                command.accept(new UsersFileEditor(file.orElse(DEFAULT_FILE), AtomicFiles::replace));
            }
            return 0;
        } catch (CliFailure failure) {
            note(failure.getMessage());
            return failure.exitCode();
        } catch (UsersFileException failure) {
            note(failure.getMessage());
            return CliFailure.LOCAL;
        } catch (IllegalArgumentException invalid) {
            note("Nothing was changed: " + invalid.getMessage() + ".");
            return CliFailure.USAGE;
        }
    }

    private static Stream<String> describe(UserEntry entry) {
        List<String> lines = new ArrayList<>();
        lines.add(describe(entry.user()) + (entry.emergency() ? ", for emergencies" : ""));
        entry.commonName().ifPresent(name -> lines.add("  certificate " + name));
        entry.oidc().subjects().forEach(name -> lines.add("  OIDC subject " + name));
        entry.oidc().groups().forEach(name -> lines.add("  OIDC group " + name));
        entry.tokens().forEach(token -> lines.add("  " + describe(token)));
        return lines.stream();
    }

    private void issue(TokenExpiry expiry, Consumer<StoredToken> store) {
        String token = StoredToken.randomToken();
        StoredToken stored = StoredToken.of(token, expiry.toInstant());
        store.accept(stored);
        note("The " + describe(stored) + ". Save it now, because only its hash is stored.");
        print(token);
    }

    private static String describe(StoredToken token) {
        return "token " + token.id() + (token.expires().isAfter(Instant.now()) ? " expires at " : " EXPIRED at ")
                + token.expires();
    }

    private static String describe(User user) {
        return "%s: %s, reads %s, writes %s"
                .formatted(user.name(), user.role().text(), describe(user.read()), describe(user.write()));
    }

    private static String describe(KeyPrefixes keys) {
        if (keys.covers(Bytes.EMPTY)) {
            return "all keys";
        }
        return keys.equals(KeyPrefixes.NONE) ? "no keys" : "'" + String.join("' and '", keys.texts()) + "'";
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    private void note(String line) {
        spec.commandLine().getErr().println(line);
    }

    static class Permissions {
        @Parameters(paramLabel = "NAME")
        private String name;

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                required = true,
                description = "client, viewer, backup, operator, or site for a linked site.")
        private String role;

        @Option(names = "--read", paramLabel = "PREFIX", description = "Allows reading these keys; '' means all.")
        private List<String> read;

        @Option(names = "--write", paramLabel = "PREFIX", description = "Allows writing these keys, but not reading.")
        private List<String> write;

        User toUser() {
            return User.of(name, UserRole.parse(role), prefixes(read), prefixes(write));
        }

        private static Optional<List<String>> prefixes(List<String> given) {
            if (given != null && given.stream().anyMatch(prefix -> prefix.endsWith("*"))) {
                throw new IllegalArgumentException("prefixes have no wildcards; omit the *, and use '' for all keys");
            }
            return Optional.ofNullable(given);
        }
    }

    static final class NewUser extends Permissions {
        @Option(names = "--common-name", paramLabel = "CN", description = "Accepts client certificates with this name.")
        private Optional<String> commonName = Optional.empty();

        @Option(
                names = "--oidc-subject",
                paramLabel = "SUBJECT",
                description = "Accepts this subject of OIDC_ISSUER, or PROVIDER::SUBJECT. Creates no token.")
        private List<String> subjects = new ArrayList<>();

        @Option(
                names = "--oidc-group",
                paramLabel = "GROUP",
                description = "Accepts this group of OIDC_ISSUER, or PROVIDER::GROUP. Creates no token.")
        private List<String> groups = new ArrayList<>();

        @Option(names = "--no-token", description = "Creates no token.")
        private boolean noToken;

        @Option(names = "--emergency", description = "Marks an operator in the file whom the cluster cannot remove.")
        private boolean emergency;

        UserEntry toEntry() {
            return new UserEntry(toUser(), List.of(), commonName, new OidcNames(subjects, groups), emergency);
        }
    }

    static final class TokenExpiry {
        private static final String RULE = "--expires must be a duration such as 90d, or a future date as YYYY-MM-DD";

        @Option(
                names = "--expires",
                paramLabel = "WHEN",
                defaultValue = "90d",
                description = "A duration such as 30d, 12h or 5m (minutes), or a date as YYYY-MM-DD."
                        + " Default: ${DEFAULT-VALUE}.")
        private String text;

        Instant toInstant() {
            Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            try {
                Instant expiry = text.contains("-")
                        ? LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC)
                        : now.plus(new DurationArgument().convert(text));
                if (!expiry.isAfter(now)) {
                    throw new IllegalArgumentException(RULE);
                }
                return expiry;
            } catch (DateTimeParseException | TypeConversionException invalid) {
                throw new IllegalArgumentException(RULE, invalid);
            }
        }
    }
}
