package io.trivet.simulation;

import io.trivet.simulation.cluster.RunOptions;
import io.trivet.simulation.mutant.Mutant;
import io.trivet.simulation.mutant.Mutants;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Parses the command line of testing/simulate. */
final class SimulateOptions {
    static final String SEED = "--seed";
    static final String SEEDS = "--seeds";
    static final String MINUTES = "--minutes";
    static final String FROM = "--from";
    static final String ALL = "--all";
    static final String WATCH = "--watch";
    static final String DIGEST = "--digest";
    static final String MUTANTS = "--mutants";
    static final String MUTANT = "--mutant";
    static final String TIMES = "--times";
    static final String THREADS = "--threads";
    static final String OPERATIONS = "--operations";

    private static final Set<String> FLAGS = Set.of(ALL, MUTANTS, WATCH, DIGEST);
    private static final Set<String> WITH_VALUE =
            Set.of(SEED, SEEDS, MINUTES, FROM, MUTANT, TIMES, THREADS, OPERATIONS);

    static final class UsageException extends RuntimeException {
        UsageException(String message) {
            super(message);
        }
    }

    private final Map<String, String> values = new TreeMap<>();

    private SimulateOptions() {}

    static SimulateOptions parse(String... arguments) {
        SimulateOptions options = new SimulateOptions();
        for (int i = 0; i < arguments.length; i++) {
            String name = arguments[i];
            if (FLAGS.contains(name)) {
                options.values.put(name, "");
            } else if (!WITH_VALUE.contains(name)) {
                throw new UsageException("unknown option " + name);
            } else if (++i == arguments.length) {
                throw new UsageException(name + " needs a value");
            } else {
                options.values.put(name, arguments[i]);
            }
        }
        if (options.has(SEEDS) && options.has(MINUTES)) {
            throw new UsageException("use either " + SEEDS + " or " + MINUTES + ", not both");
        }

        return options;
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    long number(String name, long defaultValue) {
        try {
            return has(name) ? Long.parseLong(values.get(name)) : defaultValue;
        } catch (NumberFormatException e) {
            throw new UsageException(name + " needs a whole number, not " + values.get(name));
        }
    }

    double minutes() {
        try {
            return has(MINUTES) ? Double.parseDouble(values.get(MINUTES)) : 1;
        } catch (NumberFormatException e) {
            throw new UsageException(MINUTES + " needs a number, not " + values.get(MINUTES));
        }
    }

    int threads() {
        return positiveNumber(THREADS, Runtime.getRuntime().availableProcessors());
    }

    int operations() {
        return positiveNumber(OPERATIONS, RunOptions.DEFAULT.operations());
    }

    int positiveNumber(String name, long defaultValue) {
        long number = number(name, defaultValue);
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw new UsageException(name + " needs a positive number");
        }
        return (int) number;
    }

    /** Returns the mutants whose names contain the text of {@code --mutant}, or all of them. */
    List<Mutant> mutants() {
        String part = values.getOrDefault(MUTANT, "");
        List<Mutant> candidates = has(WATCH) ? Mutants.watch() : Mutants.protocol();
        List<Mutant> found = candidates.stream()
                .filter(mutant -> mutant.name().contains(part))
                .toList();
        if (found.isEmpty()) {
            throw new UsageException("no mutant has " + part + " in its name");
        }
        return found;
    }

    RunOptions runOptions() {
        return new RunOptions(operations(), has(WATCH), false, false);
    }

    String replayCommand(long seed) {
        int operations = operations();
        String changed = operations == RunOptions.DEFAULT.operations() ? "" : " " + OPERATIONS + " " + operations;
        return "testing/simulate " + SEED + " " + seed + changed + (has(WATCH) ? " " + WATCH : "");
    }
}
