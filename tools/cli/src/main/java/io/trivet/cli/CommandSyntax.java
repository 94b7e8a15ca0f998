package io.trivet.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The rules that {@code trivet} and {@code trivet local} add to those of picocli. */
public final class CommandSyntax {
    /** Puts the help option behind the options that have an order of their own. */
    private static final int HELP_ORDER = 99;

    private CommandSyntax() {}

    /**
     * Gives a command and all its subcommands the help option. An inherited option would miss the commands that
     * {@link TrivetCli} builds without their parent.
     */
    public static CommandLine withHelpOption(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if (!spec.optionsMap().containsKey("--help")) {
            spec.addOption(OptionSpec.builder("-h", "--help")
                    .usageHelp(true)
                    .order(HELP_ORDER)
                    .description("Shows this help.")
                    .build());
        }
        command.getSubcommands().values().forEach(CommandSyntax::withHelpOption);
        return command;
    }

    /**
     * Allows options before the command, as in "trivet --url URL get KEY". The word after an unknown option may be its
     * value, so it moves only if it is one of the commands.
     *
     * @param findOption returns null for an unknown name
     */
    public static List<String> withCommandFirst(
            List<String> arguments, Set<String> commands, Function<String, OptionSpec> findOption) {
        int position = 0;
        boolean allKnown = true;
        while (position < arguments.size() && arguments.get(position).startsWith("-")) {
            String[] nameAndValue = arguments.get(position).split("=", 2);
            OptionSpec option = findOption.apply(nameAndValue[0]);
            allKnown &= option != null;
            position++;
            if (option != null && nameAndValue.length == 1) {
                position += option.arity().min();
            }
        }
        List<String> ordered = new ArrayList<>(arguments);
        if (position < arguments.size() && (allKnown || commands.contains(arguments.get(position)))) {
            ordered.add(0, ordered.remove(position));
        }
        return ordered;
    }
}
