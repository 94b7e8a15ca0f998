package io.trivet.local;

import io.trivet.cli.CommandSyntax;
import io.trivet.cli.UsageMessage;
import io.trivet.local.tools.UserError;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The subcommands of {@code trivet local}, and its help. Use an instance for one command line. */
@Command(
        synopsisHeading = "",
        customSynopsis = "Usage: ${COMMAND-NAME} [COMMAND] [OPTIONS]",
        description = {
            "%nRuns a Trivet cluster on this machine. To get started: ${COMMAND-NAME} -d",
            "%nA cluster has controllers (c1, ...), workers (w1, w2, ...) and one PostgreSQL"
                    + " server per worker (pg1, pg2, ...). NAME below is any of these names."
        },
        footer = {
            "%nEvery command takes --data. For more about one command, run 'help COMMAND'.",
            "%nTo drain a worker or to recover from a lost quorum, use 'trivet drain' or 'trivet recover'."
                    + " The command 'up' prints the options that they need.",
            "%nPostgreSQL is included. To use your own (version 14 to 18), set POSTGRES_HOME,"
                    + " for example to /usr/lib/postgresql/17, whenever you run up, start, add or replace.",
            "%nExit codes: 0 success, 1 failure, 2 invalid usage."
        })
final class LocalCommandLine {

    private static final String DEFAULT_COMMAND = "up";
    private static final String BACKGROUND = "-d";
    private static final int SYNOPSIS_COLUMNS = 25;

    private final CommandLine root = new CommandLine(this);
    private final Map<String, List<CommandLine>> groups = new LinkedHashMap<>();

    LocalCommandLine(String program) {
        root.setCommandName(program);
        addGroup("Start and stop", new ClusterCommands.Up(), new ClusterCommands.Down());
        addGroup("Inspect", new ClusterCommands.Status(), new ProcessCommands.Logs(), new ProcessCommands.Psql());
        addGroup(
                "Simulate failures",
                new ProcessCommands.Pause(),
                new ProcessCommands.Unpause(),
                new ProcessCommands.Kill(),
                new ProcessCommands.Start(),
                new LinkCommands.Cut(),
                new LinkCommands.Reconnect());
        addGroup(
                "Change a running cluster",
                new AddWorkerCommands.Add(),
                new RemoveWorkersCommand(),
                new AddWorkerCommands.Replace());
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, this::listCommands);
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST);
        CommandSyntax.withHelpOption(root).setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
    }

    /** Adds the options of the default command, because you can give them without its name. */
    static CommandLine forCompletion() {
        return new LocalCommandLine("local").root.addMixin(DEFAULT_COMMAND, new ClusterCommands.Up());
    }

    private void addGroup(String heading, LocalCommand... commands) {
        groups.put(heading, Stream.of(commands).map(this::add).toList());
    }

    private CommandLine add(LocalCommand command) {
        CommandLine parser = new CommandLine(command);
        CommandSpec spec = parser.getCommandSpec();
        spec.usageMessage().synopsisHeading("Usage: " + root.getCommandName().replace("%", "%%") + " ");
        if (command instanceof ProcessCommands.RunsProgram) {
            parser.setUnmatchedOptionsArePositionalParams(true);
        } else if (spec.findOption(BACKGROUND) == null) {
            // Users add -d out of habit. It does no harm to a command that has no background mode.
            spec.addOption(OptionSpec.builder(BACKGROUND).hidden(true).build());
        }
        root.addSubcommand(parser);
        return parser;
    }

    /** Returns the command to run, or nothing after it has printed the requested help. */
    Optional<LocalCommand> parse(List<String> arguments, PrintWriter out) {
        try {
            ParseResult result = root.parseArgs(withDefaultCommand(arguments).toArray(String[]::new));
            CommandLine command =
                    result.hasSubcommand() ? result.subcommand().commandSpec().commandLine() : root;
            if (command.isUsageHelpRequested()) {
                command.usage(out, Help.Ansi.OFF);
                return Optional.empty();
            }
            return Optional.of(command.getCommand());
        } catch (ParameterException wrong) {
            throw UserError.usage(explain(wrong));
        }
    }

    /** Picocli has no default subcommand. */
    private List<String> withDefaultCommand(List<String> arguments) {
        List<String> words = CommandSyntax.withCommandFirst(
                arguments,
                root.getSubcommands().keySet(),
                name -> findOption(name).orElse(null));
        if (words.indexOf("help") == 0) {
            words.set(0, "--help");
            return withDefaultCommand(words);
        }
        if (words.isEmpty() || words.get(0).startsWith("-")) {
            if (words.contains("-h") || words.contains("--help")) {
                return List.of("--help");
            }
            words.add(0, DEFAULT_COMMAND);
        }
        return words;
    }

    private Optional<OptionSpec> findOption(String name) {
        return root.getSubcommands().values().stream()
                .map(command -> command.getCommandSpec().optionsMap().get(name))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private String explain(ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        if (wrong instanceof UnmatchedArgumentException unmatched && command != root) {
            String word = unmatched.getUnmatched().get(0).replaceFirst("=.*", "");
            if (!word.startsWith("-")) {
                boolean takesName = command.getCommand() instanceof LinkCommands.OnLinks;
                return "'" + command.getCommandName() + (takesName ? "' takes only one site." : "' takes no names.");
            }
            Optional<OptionSpec> option = findOption(word);
            if (option.isPresent()) {
                return word + " is only valid with '" + option.get().command().name() + "'.";
            }
        }
        if (wrong instanceof MissingParameterException missing
                && missing.getMissing().get(0).isPositional()) {
            ArgSpec parameter = missing.getMissing().get(0);
            boolean isStart = command.getCommand() instanceof ProcessCommands.Start;
            return "'" + command.getCommandName() + "' needs a " + parameter.paramLabel() + ". "
                    + parameter.description()[0] + (isStart ? " To start the whole cluster, use 'up'." : "");
        }
        return UsageMessage.explain(wrong);
    }

    private String listCommands(Help overview) {
        StringBuilder text = new StringBuilder();
        groups.forEach((heading, commands) -> {
            TextTable table = TextTable.forColumns(
                    overview.colorScheme(),
                    new Column(SYNOPSIS_COLUMNS, 2, Column.Overflow.SPAN),
                    new Column(root.getUsageHelpWidth() - SYNOPSIS_COLUMNS, 0, Column.Overflow.WRAP));
            table.indentWrappedLines = 0;
            for (CommandLine command : commands) {
                UsageMessageSpec usage = command.getCommandSpec().usageMessage();
                table.addRowValues(usage.customSynopsis()[0], usage.description()[0]);
            }
            text.append("%n%s:%n%s".formatted(heading, table));
        });
        Help up = overview.subcommands().get(DEFAULT_COMMAND);
        return text + "%nOptions for up:%n".formatted() + up.optionList() + up.footer();
    }
}
