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

    private final PrintWriter out;
    private final SimulateOptions options;
    private final long firstSeed;
    private final int times;
    private final CatchingSeeds catchingSeeds = new CatchingSeeds();
    private final Simulator control = Mutants.CONTROL.load();

    MutantCampaign(PrintWriter out, SimulateOptions options) {
        this.out = out;
        this.options = options;
        this.firstSeed = options.from.orElse(options.watch ? 0L : 1L);
        this.times = options.times;
    }

    /** Returns true if every mutant was caught. */
    boolean run() throws InterruptedException {
        int missed = 0;
        int all = options.mutants().size();
        for (Mutant mutant : options.mutants()) {
            boolean caught = mutant.scenario().isPresent() ? isCaughtByScenario(mutant) : isCaughtBySeeds(mutant);
            if (!caught) {
                missed++;
            }
        }

        out.println(all + " mutants, " + (all - missed) + " caught, " + missed + " not caught");
        return missed == 0;
    }

    private boolean isCaughtBySeeds(Mutant mutant) throws InterruptedException {
        Simulator simulator = mutant.load();
        Optional<RunResult> caught = catchingSeeds
                .of(mutant)
                .filter(seed -> times == 1 && options.from.isEmpty())
                .map(seed -> simulator.run(seed, options.runOptions()))
                .filter(result -> result.violation().isPresent());
        if (caught.isPresent()) {
            out.printf("caught by its last seed: %s -- %s%n", mutant.name(), SeedReplay.summarize(caught.get()));
        } else {
            caught = search(mutant, simulator);
            caught.filter(found -> options.mutant.isEmpty())
                    .ifPresent(found -> catchingSeeds.save(mutant, found.seed()));
        }
        return caught.isPresent() && passesWithoutPatch(caught.get().seed());
    }

    private Optional<RunResult> search(Mutant mutant, Simulator simulator) throws InterruptedException {
        int seeds = options.seeds.orElse(mutant.maxSeeds());
        long startNanos = System.nanoTime();
        NavigableMap<Long, RunResult> violations = violations(simulator, seeds);
        if (violations.isEmpty()) {
            out.printf("NOT CAUGHT in %5d seeds: %s%n", seeds, mutant.name());
            return Optional.empty();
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
        return Optional.of(earliest);
    }

    /** Returns the violations with the lowest seeds. All started runs finish, so thread timing has no effect. */
    private NavigableMap<Long, RunResult> violations(Simulator simulator, int seeds) throws InterruptedException {
        NavigableMap<Long, RunResult> found = new TreeMap<>();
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

    private boolean passesWithoutPatch(long seed) {
        RunResult result = control.run(seed, options.runOptions());
        if (result.violation().isPresent()) {
            out.printf("NOT CAUGHT, seed %d also fails with an empty patch: %s%n", seed, SeedReplay.summarize(result));
        }
        return result.violation().isEmpty();
    }
}
