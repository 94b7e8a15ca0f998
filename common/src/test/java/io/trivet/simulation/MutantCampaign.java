package io.trivet.simulation;

import io.trivet.simulation.cluster.RunOptions;
import io.trivet.simulation.cluster.RunResult;
import io.trivet.simulation.mutant.Mutant;
import io.trivet.simulation.mutant.Mutants;
import io.trivet.simulation.mutant.Simulator;
import io.trivet.simulation.scenario.Scenario;
import java.io.PrintStream;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** Looks whether the simulation catches every mutant, from one fixed seed on: always with the same result. */
final class MutantCampaign {

    private static final int CONTROL_SEEDS = 300;

    private final PrintStream out;
    private final SimulateOptions options;
    private final long first;
    private final int times;

    MutantCampaign(PrintStream out, SimulateOptions options) {
        this.out = out;
        this.options = options;
        this.first = options.number(SimulateOptions.FROM, options.has(SimulateOptions.WATCH) ? 0 : 1);
        this.times = options.positiveNumber(SimulateOptions.TIMES, 1);
    }

    /** Whether each was caught, and nothing was where there was nothing to catch. */
    boolean run() throws InterruptedException {
        int missed = 0;
        int all = options.mutants().size();
        for (Mutant mutant : options.mutants()) {
            boolean caught = mutant.scenario().isPresent() ? isDirectlyCaught(mutant) : isCaught(mutant);
            missed += caught ? 0 : 1;
        }
        boolean clean = options.has(SimulateOptions.MUTANT) || isControlClean();
        out.println(all + " mutants, " + (all - missed) + " caught, " + missed + " not caught");
        return missed == 0 && clean;
    }

    private boolean isCaught(Mutant mutant) throws InterruptedException {
        int seeds = options.positiveNumber(SimulateOptions.SEEDS, mutant.maxSeeds());
        long begun = System.nanoTime();
        NavigableMap<Long, RunResult> violations = violations(mutant, seeds);
        if (violations.isEmpty()) {
            out.printf("NOT CAUGHT in %5d seeds: %s%n", seeds, mutant.name());
            return false;
        }
        RunResult earliest = violations.firstEntry().getValue();
        long tried = earliest.seed() - first + 1;
        out.printf("caught after %5d seeds: %s -- %s%n", tried, mutant.name(), SeedReplay.summarize(earliest));
        if (times > 1) {
            Map<String, Integer> kinds = new TreeMap<>();
            violations.values().forEach(outcome -> kinds.merge(outcome.profile(), 1, Integer::sum));
            long span = violations.size() < times ? seeds : violations.lastKey() - first + 1;
            double seconds = (System.nanoTime() - begun) / 1e9;
            out.printf("    %d times in %d seeds and %.0f s: %s%n", violations.size(), span, seconds, kinds);
        }
        return true;
    }

    /** The earliest so many violations. Whatever was begun is waited for, so that a quicker thread cannot decide. */
    private NavigableMap<Long, RunResult> violations(Mutant mutant, int seeds) throws InterruptedException {
        NavigableMap<Long, RunResult> found = new TreeMap<>();
        Simulator simulator = mutant.load();
        RunOptions runOptions = options.runOptions();
        LongPredicate wanted = seed -> seed < first + seeds && found.size() < times;
        new SeedRunner(
                        options.threads(),
                        first,
                        wanted,
                        seed -> simulator.run(seed, runOptions),
                        outcome -> outcome.violation().ifPresent(message -> found.put(outcome.seed(), outcome)))
                .run(() -> {});
        while (found.size() > times) {
            found.pollLastEntry();
        }
        return found;
    }

    private boolean isDirectlyCaught(Mutant mutant) {
        Scenario scenario = mutant.scenario().orElseThrow();
        Optional<String> sound = scenario.run();
        Optional<String> broken = mutant.load().runScenario(scenario.name());
        if (sound.isPresent()) {
            out.println("NOT CAUGHT, for its scenario fails without it too: " + mutant.name() + " -- " + sound.get());
        } else if (broken.isEmpty()) {
            out.println("NOT CAUGHT by its scenario: " + mutant.name());
        } else {
            out.println("caught by its scenario: " + mutant.name() + " -- " + broken.get());
        }
        return sound.isEmpty() && broken.isPresent();
    }

    private boolean isControlClean() throws InterruptedException {
        NavigableMap<Long, RunResult> found = violations(Mutants.CONTROL, CONTROL_SEEDS);
        if (found.isEmpty()) {
            out.println("control: " + CONTROL_SEEDS + " seeds without a mutation are clean");
        } else {
            RunResult outcome = found.firstEntry().getValue();
            out.println("control: seed " + outcome.seed() + " without a mutation: " + SeedReplay.summarize(outcome));
        }
        return found.isEmpty();
    }
}
