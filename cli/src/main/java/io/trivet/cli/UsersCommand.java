package io.trivet.cli;

import io.trivet.auth.KeyPrefixes;
import io.trivet.auth.OidcNames;
import io.trivet.auth.StoredToken;
import io.trivet.auth.User;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.auth.UsersFileEditor;
import io.trivet.auth.UsersFileException;
import io.trivet.certs.AtomicFiles;
import io.trivet.core.data.Bytes;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
        description = "Manages users and tokens in a file. Nodes read that file through their setting USERS_FILE.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ${COMMAND-FULL-NAME} add ada --role operator",
            "  ${COMMAND-FULL-NAME} add shop --role client --read shop/ --write shop/",
            "  ${COMMAND-FULL-NAME} add us --role site",
            "  ${COMMAND-FULL-NAME} add --help"
        })
final class UsersCommand {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The users file. Default: users.json.")
    private Path file = Path.of("users.json");

    @Command(description = "Adds a user, and prints the user's first token.")
    int add(@Mixin NewUser options, @Mixin TokenExpiry expiry) {
        return reportFailure(() -> {
            UserEntry entry = options.toEntry();
            if (options.noToken || !entry.oidc().equals(OidcNames.NONE)) {
                editor().add(entry);
            } else {
                issue(expiry, token -> editor().add(entry.withTokens(List.of(token))));
            }
            note("Added " + describe(entry.user()) + ".");
        });
    }

    @Command(description = "Prints a new token for a user. Earlier tokens stay valid.")
    int token(@Parameters(paramLabel = "NAME") String name, @Mixin TokenExpiry expiry) {
        return reportFailure(() -> issue(expiry, token -> editor().addToken(name, token)));
    }

    @Command(description = "Revokes one token of a user.")
    int revoke(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "TOKEN_ID", description = "The id that 'list' shows.") String id) {
        return reportFailure(() -> {
            editor().revokeToken(name, id);
            note("Revoked the token " + id + ". Give the new " + file + " to every node.");
        });
    }

    @Command(description = "Removes a user with all tokens.")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        return reportFailure(() -> {
            editor().remove(name);
            note("Removed " + name + ". Give the new " + file + " to every node.");
        });
    }

    @Command(description = "Shows the users, their permissions and the ids of their tokens.")
    int list() {
        return reportFailure(() -> editor().read().forEach(this::printEntry));
    }

    private int reportFailure(Runnable command) {
        try {
            command.run();
            return 0;
        } catch (UsersFileException failure) {
            note(failure.getMessage());
            return CliFailure.LOCAL;
        } catch (IllegalArgumentException invalid) {
            note("Nothing was changed: " + invalid.getMessage() + ".");
            return CliFailure.USAGE;
        }
    }

    private void printEntry(UserEntry entry) {
        print(describe(entry.user()));
        entry.commonName().ifPresent(name -> print("  certificate " + name));
        entry.oidc().subjects().forEach(name -> print("  OIDC subject " + name));
        entry.oidc().groups().forEach(name -> print("  OIDC group " + name));
        entry.tokens().forEach(token -> print("  " + describe(token)));
    }

    private void issue(TokenExpiry expiry, Consumer<StoredToken> store) {
        String token = StoredToken.randomToken();
        StoredToken stored = StoredToken.of(token, expiry.toInstant());
        store.accept(stored);
        note("The " + describe(stored) + ". Save it now, because " + file
                + " has only its hash. Give the new file to every node.");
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

    private UsersFileEditor editor() {
        return new UsersFileEditor(file, AtomicFiles::replace);
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    private void note(String line) {
        spec.commandLine().getErr().println(line);
    }

    static final class NewUser {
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

        @Option(names = "--common-name", paramLabel = "CN", description = "Accepts client certificates with this name.")
        private Optional<String> commonName = Optional.empty();

        @Option(
                names = "--oidc-subject",
                paramLabel = "SUBJECT",
                description = "Accepts this subject of OIDC_ISSUER. Creates no token.")
        private List<String> subjects = new ArrayList<>();

        @Option(
                names = "--oidc-group",
                paramLabel = "GROUP",
                description = "Accepts this group of OIDC_ISSUER. Creates no token.")
        private List<String> groups = new ArrayList<>();

        @Option(names = "--no-token", description = "Creates no token.")
        private boolean noToken;

        UserEntry toEntry() {
            return new UserEntry(
                    User.of(name, UserRole.parse(role), prefixes(read), prefixes(write)),
                    List.of(),
                    commonName,
                    new OidcNames(subjects, groups));
        }

        private static Optional<List<String>> prefixes(List<String> given) {
            if (given != null && given.stream().anyMatch(prefix -> prefix.endsWith("*"))) {
                throw new IllegalArgumentException("prefixes have no wildcards; omit the *, and use '' for all keys");
            }
            return Optional.ofNullable(given);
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
