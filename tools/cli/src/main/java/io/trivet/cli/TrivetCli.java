package io.trivet.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import io.trivet.api.TrivetException;
import io.trivet.certs.CertsCommand;
import io.trivet.cli.admin.ApplyCommand;
import io.trivet.cli.admin.BackupCommand;
import io.trivet.cli.admin.BackupFileCommand;
import io.trivet.cli.admin.DoctorCommand;
import io.trivet.cli.admin.LoginCommands;
import io.trivet.cli.admin.QuotaCommand;
import io.trivet.cli.admin.ReportCommand;
import io.trivet.cli.admin.RestoreCommand;
import io.trivet.cli.admin.ScrubCommand;
import io.trivet.cli.admin.SitesCommand;
import io.trivet.cli.admin.StatusCommands;
import io.trivet.cli.admin.TopCommand;
import io.trivet.cli.admin.UpgradeCommand;
import io.trivet.cli.admin.UsersCommand;
import io.trivet.cli.admin.WhoAmICommand;
import io.trivet.cli.admin.WorkerCommands;
import io.trivet.cli.connection.CliRuntime;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.connection.ClusterOptions;
import io.trivet.cli.connection.InitCommand;
import io.trivet.cli.keys.CountKeysCommand;
import io.trivet.cli.keys.ExportCommand;
import io.trivet.cli.keys.HistoryCommand;
import io.trivet.cli.keys.KeyCommands;
import io.trivet.cli.keys.ListKeysCommand;
import io.trivet.cli.keys.ListLocksCommand;
import io.trivet.cli.keys.LockCommand;
import io.trivet.cli.keys.TransactionCommand;
import io.trivet.cli.keys.UndoCommand;
import io.trivet.cli.keys.UsageCommand;
import io.trivet.cli.keys.WatchKeysCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.DurationArgument;
import io.trivet.cli.terminal.StandardStreams;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Parses the arguments, runs one command, and turns its failure into a message and an exit code. */
@Command(
        name = "trivet",
        description = "Runs a Trivet cluster, reads and writes its keys, and manages it.",
        customSynopsis = "trivet COMMAND [OPTIONS] [ARGUMENTS]",
        mixinStandardHelpOptions = true,
        commandListHeading = "",
        footer = {
            "%nExamples:",
            "  trivet local -d",
            "  export TRIVET_URL=http://localhost:8000",
            "  trivet put greeting hello",
            "  trivet get greeting",
            "  trivet lock nightly -- ./backup.sh",
            "  trivet put --help",
            "%nExit codes:",
            "  0 done           3 not found          6 outcome unknown",
            "  1 local failure  4 condition failed   7 lease lost",
            "  2 wrong usage    5 not done           8 cluster not ready",
            "  9 done, but 'txn' has lost the values of its gets",
            " 10 'apply --dry-run' has found differences"
        })
public final class TrivetCli {
    private final StandardStreams streams;
    private final Map<String, Supplier<Object>> commands = new LinkedHashMap<>();

    TrivetCli(StandardStreams streams) {
        this.streams = streams;
        commands.put("get", KeyCommands.Get::new);
        commands.put("put", KeyCommands.Put::new);
        commands.put("delete", KeyCommands.Delete::new);
        commands.put("increment", KeyCommands.Increment::new);
        commands.put("txn", TransactionCommand::new);
        commands.put("list", ListKeysCommand::new);
        commands.put("count", CountKeysCommand::new);
        commands.put("export", ExportCommand::new);
        commands.put("import", ExportCommand.Import::new);
        commands.put("watch", WatchKeysCommand::new);
        commands.put("history", HistoryCommand::new);
        commands.put("undo", UndoCommand::new);
        commands.put("lock", LockCommand::new);
        commands.put("locks", ListLocksCommand::new);
        commands.put("status", StatusCommands.Status::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put("top", TopCommand::new);
        commands.put("usage", UsageCommand::new);
        commands.put("whoami", WhoAmICommand::new);
        commands.put("login", LoginCommands.SignIn::new);
        commands.put("logout", LoginCommands.SignOut::new);
        commands.put("quota", QuotaCommand::new);
        commands.put("apply", ApplyCommand::new);
        commands.put("teams", ApplyCommand.Show::new);
        commands.put("report", ReportCommand::new);
        commands.put("workers", StatusCommands.Workers::new);
        commands.put("drain", WorkerCommands.Drain::new);
        commands.put("undrain", WorkerCommands.Undrain::new);
        commands.put("remove", WorkerCommands.Remove::new);
        commands.put("rebalance", WorkerCommands.Rebalance::new);
        commands.put("recover", WorkerCommands.Recover::new);
        commands.put("leave", WorkerCommands.Leave::new);
        commands.put("scrub", ScrubCommand::new);
        commands.put("upgrade", UpgradeCommand::new);
        commands.put("sites", SitesCommand::new);
    }

    public static void main(String[] arguments) {
        CliRuntime.configureLibraries();
        int code;
        try (CliRuntime runtime = CliRuntime.start()) {
            code = new TrivetCli(StandardStreams.ofProcess()).run(runtime, System.getenv(), List.of(arguments));
        }
        System.exit(code);
    }

    int run(CliRuntime runtime, Map<String, String> environment, List<String> arguments) {
        try {
            requireUtf8(arguments);
            CommandLine parser = parse(CommandSyntax.withCommandFirst(
                    arguments.isEmpty() ? List.of("--help") : arguments, commands.keySet(), ClusterOptions::find));
            if (CommandLine.printHelpIfRequested(parser.getParseResult())) {
                return 0;
            }
            List<CommandLine> path = parser.getParseResult().asCommandLineList();
            Object command = path.getLast().getCommand();
            if (command instanceof ClientCommand remote) {
                return remote.execute(runtime, environment, streams);
            }
            if (path.size() > 1 && path.get(1).getCommand() instanceof UsersCommand users) {
                users.useRuntime(runtime, environment, streams);
            }
            return command instanceof BackupFileCommand offline
                    ? offline.execute(streams)
                    : parser.getExecutionStrategy().execute(parser.getParseResult());
        } catch (ParameterException wrong) {
            streams.tell(UsageMessage.of(wrong));
            return CliFailure.USAGE;
        } catch (TrivetException failure) {
            return report(CliFailure.of(failure));
        } catch (IllegalArgumentException invalid) {
            return report(CliFailure.ofClientOption(invalid));
        } catch (CliFailure failure) {
            return report(failure);
        }
    }

    private int report(CliFailure failure) {
        if (failure.exitCode() != CliFailure.CLOSED_PIPE) {
            streams.tell(failure.getMessage());
        }
        return failure.exitCode();
    }

    /** Java replaces bytes that it cannot decode, which would silently change a key or a value. */
    private static void requireUtf8(List<String> arguments) {
        for (String argument : arguments) {
            if (argument.indexOf('\uFFFD') >= 0) {
                throw CliFailure.usage("An argument is not valid UTF-8, or the locale C.UTF-8 is missing."
                        + " Pass a binary value with --file.");
            }
        }
    }

    /** Builds only the command that runs, because picocli needs several milliseconds for each command. */
    private CommandLine parse(List<String> arguments) {
        if (asksForHelpOnSubcommand(arguments)) {
            return parse(List.of(arguments.get(1), arguments.get(2), "--help"));
        }
        Supplier<Object> command = commands.get(arguments.get(0));
        CommandLine parser = command == null
                ? allCommands()
                : new CommandLine(command.get()).setCommandName("trivet " + arguments.get(0));
        List<String> rest = arguments.subList(command == null ? 0 : 1, arguments.size());
        if (command != null && !parser.getSubcommands().isEmpty()) {
            // Otherwise "sites --url URL leave" would give the URL to "sites", and the default cluster would leave.
            rest = CommandSyntax.withCommandFirst(rest, parser.getSubcommands().keySet(), ClusterOptions::find);
        }
        CommandSyntax.withHelpOption(parser)
                .registerConverter(Duration.class, new DurationArgument())
                .setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setColorScheme(CommandLine.Help.defaultColorScheme(streams.hasColours() ? Ansi.ON : Ansi.OFF))
                .setOut(streams.outputWriter())
                .setErr(streams.errorWriter())
                .parseArgs(rest.toArray(new String[0]));
        return parser;
    }

    /** Picocli's command "help" ignores all words but the first. */
    private boolean asksForHelpOnSubcommand(List<String> arguments) {
        if (arguments.size() < 3 || !arguments.get(0).equals("help")) {
            return false;
        }
        CommandLine parent = allCommands().getSubcommands().get(arguments.get(1));
        return parent != null && parent.getSubcommands().containsKey(arguments.get(2));
    }

    CommandLine allCommands() {
        CommandLine root = new CommandLine(this);
        root.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, help -> new CommandGroups(help).render());
        String version = TrivetCli.class.getPackage().getImplementationVersion();
        root.getCommandSpec().version("trivet " + Objects.requireNonNullElse(version, "(not packaged)"));
        commands.forEach((name, command) -> root.addSubcommand(name, command.get()));
        // These two are not among the commands above, because trivet-quick.jar lacks their libraries.
        root.addSubcommand(new BackupCommand()).addSubcommand(new RestoreCommand());
        return root.addSubcommand("server", ScriptCommand.describedAs("Runs one node. For development, add --dev."))
                .addSubcommand(
                        "refill", ScriptCommand.describedAs("Empties a stopped worker, so that the others refill it."))
                .addSubcommand("local", ScriptCommand.describedAs("Runs a whole cluster on this machine."))
                .addSubcommand(new InitCommand(System.getenv()))
                .addSubcommand(new UsersCommand())
                .addSubcommand(new CertsCommand())
                .addSubcommand(new Completion())
                .addSubcommand(new HelpCommand());
    }

    /** Lists a command that has its own main class. The script {@code bin/trivet} starts that class instead. */
    @Command
    static final class ScriptCommand implements Runnable {

        @Spec
        private CommandSpec spec;

        static CommandLine describedAs(String description) {
            CommandLine command = new CommandLine(new ScriptCommand()).setUnmatchedArgumentsAllowed(true);
            command.getCommandSpec().usageMessage().description(description);
            return command;
        }

        @Override
        public void run() {
            throw new ParameterException(spec.commandLine(), "'" + spec.name() + "' must be the first argument.");
        }
    }

    @Command(
            name = "completion",
            description = "Prints the completion script for bash or zsh.",
            footer = {"%nExamples:", "  source <(trivet completion bash)", "  source <(trivet completion zsh)"})
    static final class Completion implements Runnable {
        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
        private String shell;

        @Override
        public void run() {
            if (!List.of("bash", "zsh").contains(shell)) {
                throw new ParameterException(spec.commandLine(), "SHELL must be bash or zsh.");
            }
            CommandSpec root = spec.root();
            for (CompletionProvider provider : ServiceLoader.load(CompletionProvider.class)) {
                provider.parsers().forEach((name, parser) -> {
                    root.removeSubcommand(name);
                    root.addSubcommand(name, parser.setCommandName(name));
                });
            }
            // The same script serves both shells.
            spec.commandLine().getOut().println(AutoComplete.bash("trivet", root.commandLine()));
        }
    }
}
