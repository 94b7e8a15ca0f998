package io.trivet.cli.admin;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.teams.Teams;
import io.trivet.teams.TeamsApplier;
import io.trivet.teams.TeamsDiff;
import io.trivet.teams.TeamsEntry;
import io.trivet.teams.TeamsParser;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code trivet apply}. */
@Command(
        description = {
            "Makes the users, quotas and history rules match a file.",
            "Checks the whole file first, and prints what differs. After an interruption, run the same command again."
        },
        footer = {"  trivet apply -f teams.yaml", "  trivet apply -f teams.yaml --prune --dry-run"})
public final class ApplyCommand extends ClientCommand {
    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "YAML or JSON, as 'trivet teams' prints it.")
    private Path file;

    @Option(names = "--dry-run", description = "Only prints the changes, and exits with 10 if there are any.")
    private boolean dryRun;

    @Option(names = "--prune", description = "Also removes the entries that the file lacks. Deletes no key.")
    private boolean prune;

    @Option(names = "--yes", description = "Lets --prune remove history rules without asking.")
    private boolean yes;

    @Override
    protected int run() {
        Teams wanted = parse();
        TeamsApplier applier = new TeamsApplier(vertx, client.admin());
        try {
            TeamsDiff diff = applier.compare(wanted, entry -> prune);
            List<String> changes = diff.changes();
            List<String> kept = diff.kept().labels();
            printResult(JsonObject.of("changes", changes, "kept", kept, "dry_run", dryRun), () -> {
                changes.forEach(streams::printFields);
                kept.forEach(label -> streams.printFields("keep " + label + ": not in the file; --prune removes it"));
            });
            if (dryRun && !changes.isEmpty()) {
                throw new CliFailure(CliFailure.DIFFERS, "This was a dry run. Nothing was changed.");
            } else if (!dryRun) {
                confirmLostHistories(diff);
                apply(applier, diff);
            }
            streams.tellPerson(changes.isEmpty() ? "There is nothing to change." : "Done.");
            return 0;
        } catch (IllegalArgumentException conflict) {
            throw new CliFailure(CliFailure.NOT_DONE, "Nothing was changed: " + conflict.getMessage() + ".");
        }
    }

    private Teams parse() {
        try {
            return TeamsParser.parse(file.toString(), Files.readString(file));
        } catch (IOException failure) {
            throw new CliFailure(CliFailure.LOCAL, "Cannot read " + file + " (" + failure + "). Nothing was changed.");
        } catch (IllegalArgumentException invalid) {
            throw CliFailure.usage(invalid.getMessage() + "\nNothing was changed.");
        }
    }

    private void confirmLostHistories(TeamsDiff diff) {
        if (yes || diff.removed().all(TeamsEntry.OfHistory.class).isEmpty()) {
            return;
        }
        streams.tell("Removing a history rule drops the earlier versions of its keys for good. Present values stay.");
        if (!streams.inputIsTerminal()) {
            throw new CliFailure(CliFailure.NOT_DONE, "Nothing was changed. To go on, add --yes.");
        }
        askToType("drop");
    }

    private static void apply(TeamsApplier applier, TeamsDiff diff) {
        boolean stored = false;
        try {
            applier.apply(diff);
            stored = !diff.changes().isEmpty();
            applier.completeHistoryRules();
        } catch (TrivetException failure) {
            throw stored || failure instanceof OutcomeUnknownException
                    ? new CliFailure(CliFailure.UNKNOWN, failure.getMessage() + " To finish, run the command again.")
                    : failure;
        }
    }

    /** The command {@code trivet teams}. */
    @Command(
            description = "Prints the users, quotas and history rules as a file for 'trivet apply'.",
            footer = "  trivet teams >teams.yaml")
    public static final class Show extends ClientCommand {
        @Override
        protected int run() {
            Teams teams = Teams.read(client.admin());
            return printResult(
                    teams.toJson(), () -> streams.write(teams.toYaml().getBytes(StandardCharsets.UTF_8)));
        }
    }
}
