package io.trivet.simulation;

import io.trivet.simulation.mutant.Mutant;
import io.trivet.simulation.mutant.Mutants;
import io.trivet.simulation.mutant.Simulator;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.scenario.Scenario;
import java.io.PrintWriter;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** Checks that the simulation catches every mutant. The seeds are fixed, so the result is reproducible. */
final class MutantCampaign {

    private static final int CONTROL_SEEDS = 300;

    private final PrintWriter out;
    private final SimulateOptions options;
    private final long firstSeed;
    private final int times;

    MutantCampaign(PrintWriter out, SimulateOptions options) {
        this.out = out;
        this.options = options;
        this.firstSeed = options.from.orElse(options.watch ? 0L : 1L);
        this.times = options.times;
    }

    /** Returns true if every mutant was caught and the control was not. */
    boolean run() throws InterruptedException {
        int missed = 0;
        int all = options.mutants().size();
        for (Mutant mutant : options.mutants()) {
            boolean caught = mutant.scenario().isPresent() ? isCaughtByScenario(mutant) : isCaughtBySeeds(mutant);
            if (!caught) {
                missed++;
            }
        }
        boolean clean = options.mutant.isPresent() || isControlClean();
        out.println(all + " mutants, " + (all - missed) + " caught, " + missed + " not caught");
        return missed == 0 && clean;
    }

    private boolean isCaughtBySeeds(Mutant mutant) throws InterruptedException {
        int seeds = options.seeds.orElse(mutant.maxSeeds());
        long startNanos = System.nanoTime();
        NavigableMap<Long, RunResult> violations = violations(mutant, seeds);
        if (violations.isEmpty()) {
            out.printf("NOT CAUGHT in %5d seeds: %s%n", seeds, mutant.name());
            return false;
        }
        RunResult earliest = violations.firstEntry().getValue();
        long tried = earliest.seed() - firstSeed + 1;
        out.printf("caught after %5d seeds: %s -- %s%n", tried, mutant.name(), SeedReplay.summarize(earliest));
        if (times > 1) {
            Map<String, Integer> kinds = new TreeMap<>();
            violations.values().forEach(result -> kinds.merge(result.profile(), 1, Integer::sum));
            long span = violations.size() < times ? seeds : violations.lastKey() - firstSeed + 1;
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            out.printf("    %d times in %d seeds and %.0f s: %s%n", violations.size(), span, seconds, kinds);
        }
        return true;
    }

    /** Returns the violations with the lowest seeds. All started runs finish, so thread timing has no effect. */
    private NavigableMap<Long, RunResult> violations(Mutant mutant, int seeds) throws InterruptedException {
        NavigableMap<Long, RunResult> found = new TreeMap<>();
        Simulator simulator = mutant.load();
        RunOptions runOptions = options.runOptions();
        LongPredicate wanted = seed -> seed < firstSeed + seeds && found.size() < times;
        new SeedRunner(
                        options.threads,
                        firstSeed,
                        wanted,
                        seed -> simulator.run(seed, runOptions),
                        result -> result.violation().ifPresent(message -> found.put(result.seed(), result)))
                .run(() -> {});
        while (found.size() > times) {
            found.pollLastEntry();
        }
        return found;
    }

    private boolean isCaughtByScenario(Mutant mutant) {
        Scenario scenario = mutant.scenario().orElseThrow();
        Optional<String> original = scenario.run();
        Optional<String> patched = mutant.load().runScenario(scenario.name());
        if (original.isPresent()) {
            out.println("NOT CAUGHT, the scenario also fails without the patch: " + mutant.name() + " -- "
                    + original.get());
        } else if (patched.isEmpty()) {
            out.println("NOT CAUGHT by its scenario: " + mutant.name());
        } else {
            out.println("caught by its scenario: " + mutant.name() + " -- " + patched.get());
        }
        return original.isEmpty() && patched.isPresent();
    }

    private boolean isControlClean() throws InterruptedException {
        NavigableMap<Long, RunResult> found = violations(Mutants.CONTROL, CONTROL_SEEDS);
        if (found.isEmpty()) {
            out.println("control: " + CONTROL_SEEDS + " seeds pass with an empty patch");
        } else {
            RunResult result = found.firstEntry().getValue();
            out.println(
                    "control: seed " + result.seed() + " fails with an empty patch: " + SeedReplay.summarize(result));
        }
        return found.isEmpty();
    }
}
