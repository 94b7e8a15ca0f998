package io.trivet.local;

import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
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

    CommandContext context;
    ClusterDirectory directory;
    Terminal terminal;

    /** Returns the exit code, or throws a {@link UserError}. */
    abstract int run();

    final Path data() {
        return Path.of(CliSupport.expandTilde(data));
    }

    final int execute(CommandContext context) {
        this.context = context;
        directory = context.directory();
        terminal = context.terminal();
        return run();
    }

    /** Call this method in each command that starts nodes. */
    final void warnOfIgnoredSettings() {
        BackgroundLauncher.ignoredSettingsWarning(System.getenv(), directory.settingsFile())
                .ifPresent(terminal::printError);
    }
}
