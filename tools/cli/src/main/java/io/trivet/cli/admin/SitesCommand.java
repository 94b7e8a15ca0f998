package io.trivet.cli.admin;

import io.trivet.api.NotDoneException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.client.TrivetClient;
import io.trivet.client.impl.CallerUsers;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code trivet sites}. It and its subcommands talk to one site only. */
@Command(
        description = {
            "Shows the linked sites, or changes their plan.",
            "This site has all that the other site had LAG ago."
        },
        subcommands = {SitesCommand.Apply.class, SitesCommand.Leave.class},
        commandListHeading = "%nCommands:%n",
        footer = {"  trivet sites", "  trivet sites -o json | jq .links", "  trivet sites apply plan.json --site eu"})
public final class SitesCommand extends ClientCommand {
    /** The state of the links is stored in keys, and an outage must not hold up another command. */
    private static final long TRY_TIMEOUT_SECONDS = 3;

    @Override
    protected int run() {
        JsonObject status = client.admin().sites().await();
        if (shared.json()) {
            streams.printJson(status);
        } else if (hasState(status, "none")) {
            streams.printFields("This cluster is not linked to other sites. See 'trivet sites apply --help'.");
        } else {
            printPlan(status);
            printLinks(status);
        }
        return 0;
    }

    /** Asks for the role first, because a refused request would appear in the audit log. */
    public static Optional<JsonObject> tryStatus(TrivetClient client) {
        return client.admin()
                .whoami()
                .compose(identity -> CallerUsers.of(identity)
                                .anyMatch(user -> user.getString("role").matches("viewer|operator"))
                        ? client.admin().sites().map(Optional::of)
                        : Future.succeededFuture(Optional.<JsonObject>empty()))
                .timeout(TRY_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwise(Optional.empty())
                .await();
    }

    /** Returns one line for {@code trivet status}, or empty if the cluster is not linked. */
    static Optional<String> summary(JsonObject status) {
        if (hasState(status, "none")) {
            return Optional.empty();
        }
        return Optional.of(StatusCommands.objects(status, "links")
                .map(link ->
                        "; %s %s, lag %s".formatted(link.getString("site"), stateOf(link), lag(link.getLong("lag_ms"))))
                .collect(Collectors.joining("", "plan " + stateOf(status), "")));
    }

    public static boolean hasState(JsonObject status, String state) {
        return state.equals(status.getString("state"));
    }

    private static String stateOf(JsonObject json) {
        return json.getString("state").toUpperCase(Locale.ROOT);
    }

    private void printPlan(JsonObject status) {
        AlignedTable summary =
                new AlignedTable().row("Site", status.getString("site")).row("State", stateOf(status));
        if (status.containsKey("reason")) {
            summary.row("Reason", status.getString("reason"));
        }
        JsonObject plan = status.getJsonObject("plan");
        if (plan == null) {
            summary.row("Plan", "none is in effect yet").print(streams);
            return;
        }
        String sites = plan.getJsonArray("sites").stream().map(String::valueOf).collect(Collectors.joining(", "));
        summary.row("Plan", "version " + plan.getValue("version") + ", with the sites " + sites)
                .print(streams);
        AlignedTable table = new AlignedTable().row("PREFIX", "HOME");
        JsonObject prefixes = plan.getJsonObject("prefixes");
        for (String prefix : prefixes.fieldNames()) {
            table.row(
                    prefix.isEmpty() ? "(all keys)" : prefix,
                    prefixes.getJsonObject(prefix).getString("home"));
        }
        streams.printFields();
        table.print(streams);
    }

    private void printLinks(JsonObject status) {
        if (status.getJsonArray("links").isEmpty()) {
            return;
        }
        AlignedTable table = new AlignedTable().row("FROM", "STATE", "LAG", "ERROR");
        StatusCommands.objects(status, "links")
                .forEach(link -> table.row(
                        link.getString("site"), stateOf(link), lag(link.getLong("lag_ms")), link.getString("error")));
        streams.printFields();
        table.print(streams);
    }

    private static String lag(long millis) {
        return millis < 1_000
                ? millis + "ms"
                : Duration.ofSeconds(millis / 1_000)
                        .toString()
                        .replace("PT", "")
                        .toLowerCase(Locale.ROOT);
    }

    @Command(
            name = "apply",
            description = {
                "Proposes a plan at this site.",
                "The plan takes effect once you have applied it at each of its sites."
            },
            footer = {
                "  trivet sites apply plan.json --site eu --url https://eu.example:8000",
                "  trivet sites apply plan.json --site us --url https://us.example:8000",
                "%nA plan:",
                "  {\"sites\": {\"eu\": [\"https://eu.example:8000\"],",
                "             \"us\": [\"https://us.example:8000\"]},",
                "   \"prefixes\": {\"profiles/\": {}, \"locks/\": {\"home\": \"eu\"}}}"
            })
    static final class Apply extends ClientCommand {
        private static final long POLL_MILLIS = 250;
        private static final int MAX_PLAN_BYTES = 1 << 20;

        @Parameters(paramLabel = "FILE", description = "The plan as JSON; - is standard input.")
        private File file;

        @Option(
                names = "--site",
                paramLabel = "NAME",
                description = "The name of this cluster in the plan. Only the first plan needs it.")
        private String site;

        @Option(names = "--keep-keys", description = "Shares the keys that this site has in a newly shared prefix.")
        private boolean keepKeys;

        @Option(
                names = "--wait",
                paramLabel = "TIME",
                description = "How long to wait for the plan to take effect. Default: 5s.")
        private Duration wait = Duration.ofSeconds(5);

        @Override
        protected int run() {
            JsonObject status = awaitEffect(
                    client.admin().applySitePlan(readPlan(), site, keepKeys).await());
            if (hasState(status, "none")) {
                return done(status, "This cluster shares nothing now.");
            }
            if (hasState(status, "active")) {
                return done(status, "The plan is in effect at the site " + status.getString("site") + ".");
            }
            streams.tell("The plan is stored, but not in effect yet. "
                    + PrintableText.line(status.getString("reason", ""))
                    + "\nIt takes effect by itself once you have applied it at each of its sites.");
            return done(status, "Follow the progress with 'trivet sites'.");
        }

        private JsonObject readPlan() {
            boolean piped = file.getPath().equals("-");
            try (InputStream in = piped ? streams.input() : new BufferedInputStream(new FileInputStream(file))) {
                if (Json.decodeValue(Buffer.buffer(in.readNBytes(MAX_PLAN_BYTES))) instanceof JsonObject plan) {
                    return plan;
                }
                throw CliFailure.usage("The plan must be a JSON object. Nothing was changed.");
            } catch (IOException | DecodeException failure) {
                // Jackson describes its own settings before the line and the column.
                String reason = String.valueOf(failure.getMessage()).replaceAll("Source: [^;]*; |\n", "");
                throw CliFailure.usage("Cannot read the plan: " + reason + ". Nothing was changed.");
            }
        }

        /** A failure here must not be reported as "not done", because the plan is already stored. */
        private JsonObject awaitEffect(JsonObject stored) {
            long deadline = System.nanoTime() + wait.toNanos();
            JsonObject status = stored;
            while (hasState(status, "waiting") && deadline - System.nanoTime() > 0) {
                vertx.timer(POLL_MILLIS).await();
                try {
                    status = client.admin().sites().await();
                } catch (NotDoneException failure) {
                    status.put("reason", "This site does not report its progress (" + failure.type() + ").");
                }
            }
            return status;
        }
    }

    @Command(
            name = "leave",
            description = {
                "Ends all sharing at this site, which keeps its keys.",
                "Describes the effects first, and asks for your confirmation."
            },
            footer = {"  trivet sites leave", "  trivet sites leave --confirm eu"})
    static final class Leave extends ClientCommand {
        @Option(
                names = "--confirm",
                paramLabel = "SITE",
                description = "Like --yes, but only for the site with this name.")
        private String confirmed;

        @Mixin
        private Confirmation confirmation;

        @Override
        protected int run() {
            JsonObject status = client.admin().sites().await();
            if (hasState(status, "none")) {
                return done(status, "This cluster is not linked to other sites. Nothing was changed.");
            }
            String site = status.getString("site");
            CommandPlan plan = CommandPlan.of(
                    true,
                    "The site " + site + " will stop sharing, and keep its keys as ordinary keys.",
                    "Writes that have not crossed a link yet will stay at their own site.",
                    "This site will accept all writes and grant all locks, even if their home is elsewhere.");
            confirmation.acceptIfNamed(confirmed, site);
            confirm(confirmation, "leave", () -> plan);
            return done(
                    client.admin().leaveSites().await(),
                    "The site " + site + " has left. Remove it from the plan of the other sites.");
        }
    }
}
