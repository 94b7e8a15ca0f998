package io.trivet.simulation;

import io.trivet.simulation.mutant.Mutant;
import java.io.PrintStream;
import java.util.Optional;

/** Implements testing/simulate. That script contains the help text. */
public final class SimulateCommand {
    private static final int EXIT_CLEAN = 0;
    private static final int EXIT_VIOLATION = 1;
    private static final int EXIT_USAGE = 2;

    private final PrintStream out;
    private final SimulateOptions options;

    private SimulateCommand(PrintStream out, SimulateOptions options) {
        this.out = out;
        this.options = options;
    }

    public static void main(String[] arguments) throws InterruptedException {
        System.exit(run(System.out, arguments));
    }

    static int run(PrintStream out, String... arguments) throws InterruptedException {
        try {
            return new SimulateCommand(out, SimulateOptions.parse(arguments)).run() ? EXIT_CLEAN : EXIT_VIOLATION;
        } catch (SimulateOptions.UsageException e) {
            out.println(e.getMessage() + "; see testing/simulate --help");
            return EXIT_USAGE;
        }
    }

    private boolean run() throws InterruptedException {
        if (options.has(SimulateOptions.DIGEST)) {
            out.println(BehaviourDigest.compute(options));
            return true;
        }
        if (options.has(SimulateOptions.SEED)) {
            long seed = options.number(SimulateOptions.SEED, 0);
            return new SeedReplay(out, seed, mutant(), options).print(options.has(SimulateOptions.ALL));
        }

        if (options.has(SimulateOptions.MUTANT)) {
            return new MutantCampaign(out, options).run();
        }
        KeptSeeds kept = new KeptSeeds(out);
        if (options.has(SimulateOptions.MUTANTS)) {
            // Run the kept seeds even if a mutant was missed, so that one run shows all problems.
            boolean caught = new MutantCampaign(out, options).run();
            return kept.runAll() & caught;
        }
        return kept.runAll() & new SeedCampaign(out, options).run();
    }

    private Optional<Mutant> mutant() {
        return options.has(SimulateOptions.MUTANT)
                ? Optional.of(options.mutants().get(0))
                : Optional.empty();
    }
}
