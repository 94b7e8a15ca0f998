package io.trivet.cli.admin;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.teams.Teams;
import io.trivet.teams.TeamsApplier;
import io.trivet.teams.TeamsDiff;
import io.trivet.teams.TeamsParser;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code trivet apply}. */
@Command(
        description = {
            "Makes the users, quotas and history rules match a file.",
            "Checks the whole file first, and prints what differs. After an interruption, run the same command again.",
            "Needs a confirmation to change users or to shorten histories. A dry run with changes exits with 10."
        },
        footer = {"  trivet apply -f teams.yaml", "  trivet apply -f teams.yaml --prune --dry-run"})
public final class ApplyCommand extends ClientCommand {
    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "YAML or JSON, as 'trivet teams' prints it.")
    private Path file;

    @Option(names = "--prune", description = "Also removes the entries that the file lacks. Deletes no key.")
    private boolean prune;

    @Mixin
    private Confirmation confirmation;

    private TeamsDiff diff;

    @Override
    protected int run() {
        Teams wanted = parse();
        TeamsApplier applier = new TeamsApplier(vertx, client.admin());
        try {
            if (confirmation.isDryRun()) {
                plan(applier, wanted);
                print(true);
                lostVersions().forEach(streams::tell);
                int code = diff.changes().isEmpty() ? CliFailure.DRY_RUN : CliFailure.DIFFERS;
                throw new CliFailure(code, "This was a dry run. Nothing was changed.");
            }
            confirm(confirmation, "apply", () -> plan(applier, wanted));
            // A person has just read a risky plan on the terminal.
            print(!isRisky() || !streams.outputIsTerminal());
            apply(applier, diff);
            streams.tellPerson(diff.changes().isEmpty() ? "There is nothing to change." : "Done.");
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

    private CommandPlan plan(TeamsApplier applier, Teams wanted) {
        diff = applier.compare(wanted, entry -> prune);
        return new CommandPlan(isRisky(), diff.changes()).and(lostVersions());
    }

    private Stream<String> lostVersions() {
        return diff.droppingVersions().labels().stream()
                .map(rule -> "The keys of the " + rule + " lose earlier versions for good.");
    }

    private boolean isRisky() {
        return diff.changesUsers() || !diff.droppingVersions().isEmpty();
    }

    private void print(boolean withChanges) {
        List<String> kept = diff.kept().labels();
        printResult(JsonObject.of("changes", diff.changes(), "kept", kept, "dry_run", confirmation.isDryRun()), () -> {
            if (withChanges) {
                diff.changes().forEach(streams::printFields);
            }
            kept.forEach(label -> streams.printFields("keep " + label + ": not in the file; --prune removes it"));
        });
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
