package io.trivet.local;

import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.local.cluster.BackgroundLauncher;
import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A subcommand of {@code trivet local}. Its synopsis and its description also appear in the list of all commands. */
@Command(
        sortOptions = false,
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        optionListHeading = "%nOptions:%n")
abstract class LocalCommand {

    @Option(
            names = "--data",
            order = 1,
            paramLabel = "DIR",
            description = "The cluster's directory.%nDefault: ${DEFAULT-VALUE}")
    private String data = ClusterDirectory.defaultPath().toString();

    @Option(
            names = "--site",
            order = 2,
            paramLabel = "SITE",
            description = "Addresses one site of --sites, such as us.")
    Optional<String> site = Optional.empty();

    CommandContext context;
    ClusterDirectory directory;
    Terminal terminal;

    /** Returns the exit code, or throws a {@link UserError}. */
    abstract int run();

    final Path data() {
        return Path.of(CliSupport.expandTilde(data));
    }

    /** Whether the command needs no {@code --site} while sites are running. */
    boolean appliesToAllSites() {
        return false;
    }

    /** Returns the context of the cluster that the command addresses. */
    CommandContext select(CommandContext given) {
        if (site.isPresent()) {
            given.sites().checkExists(List.of(site.get()));
            return given.atSite(site.get());
        }
        if (!appliesToAllSites() && given.addressesSites()) {
            throw UserError.usage("This command applies to one site. Add --site "
                    + String.join(" or --site ", given.sites().names()) + ".");
        }
        return given;
    }

    final int execute(CommandContext given) {
        given.directory().rejectInstalledNode();
        context = select(given);
        directory = context.directory();
        terminal = context.terminal();
        return run();
    }

    /** Ends the command unless it may go on. */
    final void confirm(Confirmation confirmation, String word, CommandPlan plan) {
        String terminals = System.getProperty("trivet.terminals", "");
        confirmation.require(
                new StandardStreams(System.in, terminal.out(), terminal.err(), terminals, true),
                word,
                () -> plan.and(Stream.of("The cluster is in " + directory.path() + ".")));
    }

    /** Call this method in each command that starts nodes. */
    final void warnOfIgnoredSettings() {
        BackgroundLauncher.ignoredSettingsWarning(System.getenv(), directory.settingsFile())
                .ifPresent(terminal::printError);
    }
}
