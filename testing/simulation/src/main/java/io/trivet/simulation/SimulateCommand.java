package io.trivet.simulation;

import io.trivet.simulation.mutant.Mutant;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The main class of testing/simulate. It selects the mode. */
@Command(
        name = "testing/simulate",
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        description = """
                %nRuns the protocol under random faults: lost, late and duplicated messages, crashes, pauses, database \
                failures and replica changes. Each seed produces one reproducible history, and every history is checked.

                  testing/simulate [--minutes M | --seeds N]
                      Run new seeds for M minutes, or N new seeds.
                  testing/simulate --seed S [--all] [--mutant TEXT]
                      Replay one seed, and print the trace lines related to its violation.
                  testing/simulate --mutants
                      Check that the simulation catches every mutant (a deliberate bug).
                  testing/simulate --mutant TEXT [--times K] [--seeds N]
                      Run some mutants until each is caught K times.
                  testing/simulate --digest [--seeds N]
                      Print a hash of the behaviour of N seeds (default: 100). A refactoring must not change it.
                """,
        footer = "%nExit codes: 0 all checks pass, 1 a violation or a missed mutant, 2 a usage or build error.")
public final class SimulateCommand implements Callable<Integer> {
    private static final int EXIT_VIOLATION = 1;

    @Spec
    private CommandSpec spec;

    @Option(names = "--seed", paramLabel = "S", description = "Replay this seed.")
    private Optional<Long> seed = Optional.empty();

    @Option(names = "--all", description = "Print all trace lines of the replay.")
    private boolean wholeTrace;

    @Option(names = "--mutants", description = "Run all mutants.")
    private boolean allMutants;

    @Option(names = "--digest", description = "Print the hash of the behaviour.")
    private boolean digest;

    @Mixin
    private SimulateOptions options;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    private SimulateCommand() {}

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new SimulateCommand())
                .setOverwrittenOptionsAllowed(true)
                .setParameterExceptionHandler((mistake, arguments) -> {
                    mistake.getCommandLine().getErr().println(mistake.getMessage() + ". See testing/simulate --help.");
                    return ExitCode.USAGE;
                });
    }

    @Override
    public Integer call() throws InterruptedException {
        if (options.seeds.isPresent() && options.minutes.isPresent()) {
            throw new ParameterException(spec.commandLine(), "Use either --seeds or --minutes, not both");
        }
        boolean hasWorkload = options.watch || options.runOptions().backedUp();
        if (Stream.of(hasWorkload, options.healing, options.sites, options.upgrades)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--healing, --sites and --upgrades each have their own workload, and take no other");
        }
        if (options.mutant.isPresent() && options.mutants().isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "No mutant has '" + options.mutant.get() + "' in its name");
        }
        return run(spec.commandLine().getOut()) ? ExitCode.OK : EXIT_VIOLATION;
    }

    private boolean run(PrintWriter out) throws InterruptedException {
        if (digest) {
            out.println(BehaviourDigest.compute(options));
            return true;
        }
        if (seed.isPresent()) {
            Optional<Mutant> mutant =
                    options.mutant.map(text -> options.mutants().get(0));
            return new SeedReplay(out, seed.get(), mutant, options).print(wholeTrace);
        }
        if (allMutants || options.mutant.isPresent()) {
            return new MutantCampaign(out, options).run();
        }
        return new SeedCampaign(out, options).run();
    }
}
