package io.trivet.simulation;

import io.trivet.simulation.mutant.Mutant;
import io.trivet.simulation.mutant.Mutants;
import io.trivet.simulation.run.RunOptions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of testing/simulate that its modes share. The default of an empty option depends on the mode. */
final class SimulateOptions {
    private static final int QUICK_SEEDS = 5_000;

    @Option(names = "--seeds", paramLabel = "N", converter = PositiveNumber.class, description = "The number of seeds.")
    Optional<Integer> seeds = Optional.empty();

    @Option(names = "--minutes", paramLabel = "M", description = "The time for new seeds (default: 1).")
    Optional<Double> minutes = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "S",
            description = "The first seed (default: from the clock, but fixed for mutants and the digest).")
    Optional<Long> from = Optional.empty();

    @Option(names = "--mutant", paramLabel = "TEXT", description = "Select the mutants whose names contain TEXT.")
    Optional<String> mutant = Optional.empty();

    @Option(
            names = "--times",
            paramLabel = "K",
            converter = PositiveNumber.class,
            description = "How often each mutant must be caught (default: 1).")
    int times = 1;

    @Option(
            names = "--watch",
            description = "Add watch clients. This changes the histories and selects the watch mutants.")
    boolean watch;

    @Option(
            names = "--backups",
            description = "Add backups and restores. This changes the histories and selects their mutants.")
    boolean backups;

    @Option(
            names = "--transactions",
            description = "Add transactions and backups. This changes the histories and selects their mutants.")
    boolean transactions;

    @Option(names = "--undo", description = "Like --transactions, but keys keep their versions. Selects their mutants.")
    boolean undo;

    @Option(names = "--sites", description = "Run linked sites instead of one cluster, and select their mutants.")
    boolean sites;

    @Option(names = "--upgrades", description = "Add a rolling upgrade and a rollback, and select their mutants.")
    boolean upgrades;

    @Option(
            names = "--healing",
            description = "Use the real time limits, require complete healing, and select the mutants for that.")
    boolean healing;

    @Option(names = "--lists", description = "Multiply each new seed by 7, which selects the runs with many lists.")
    boolean lists;

    @Option(names = "--quick", description = "Leave out the mutants that may need more than 5,000 seeds.")
    private boolean quick;

    @Option(
            names = "--threads",
            paramLabel = "T",
            converter = PositiveNumber.class,
            description = "The number of parallel runs (default: one per core).")
    int threads = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--operations",
            paramLabel = "N",
            converter = PositiveNumber.class,
            description = "Client operations per history (default: ${DEFAULT-VALUE}). This changes the histories.")
    private int operations = RunOptions.DEFAULT.operations();

    static final class PositiveNumber implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("[1-9]\\d{0,8}")) {
                throw new TypeConversionException("'" + text + "' is not a positive number");
            }
            return Integer.valueOf(text);
        }
    }

    /** Returns the mutants whose names contain the text of {@code --mutant}, or all of them. */
    List<Mutant> mutants() {
        return candidates().stream()
                .filter(candidate -> candidate.name().contains(mutant.orElse("")))
                .filter(candidate -> !quick || candidate.maxSeeds() <= QUICK_SEEDS)
                .toList();
    }

    private List<Mutant> candidates() {
        if (healing) {
            // A name may select any mutant, to find out whether these runs catch it.
            return mutant.isPresent() ? Mutants.all().toList() : Mutants.healing();
        }
        if (upgrades || undo) {
            return upgrades ? Mutants.upgrades() : Mutants.undo();
        }
        if (sites || transactions) {
            return sites ? Mutants.sites() : Mutants.transactions();
        }
        return backups ? Mutants.backup() : watch ? Mutants.watch() : Mutants.protocol();
    }

    RunOptions runOptions() {
        return new RunOptions(
                operations,
                watch,
                backups || transactions || undo,
                transactions || undo,
                undo,
                sites,
                upgrades,
                healing,
                false,
                false);
    }

    String replayCommand(long seed) {
        String changed = operations == RunOptions.DEFAULT.operations() ? "" : " --operations " + operations;
        return "testing/simulate --seed " + seed + changed + (watch ? " --watch" : "") + (backups ? " --backups" : "")
                + (transactions ? " --transactions" : "") + (sites ? " --sites" : "") + (upgrades ? " --upgrades" : "")
                + (undo ? " --undo" : "") + (healing ? " --healing" : "");
    }
}
