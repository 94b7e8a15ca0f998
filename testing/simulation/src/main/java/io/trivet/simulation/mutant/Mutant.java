package io.trivet.simulation.mutant;

import io.trivet.simulation.scenario.Scenario;
import java.util.Optional;

/**
 * A deliberate bug that the simulation must catch.
 *
 * @param maxSeeds the number of seeds within which the bug must show
 * @param scenario a scripted schedule, for a bug that random schedules reach too rarely
 */
public record Mutant(String name, SourcePatch patch, int maxSeeds, Optional<Scenario> scenario) {
    private static final int DEFAULT_MAX_SEEDS = 2_000;

    static Mutant of(String name, SourcePatch patch) {
        return of(name, DEFAULT_MAX_SEEDS, patch);
    }

    static Mutant of(String name, int maxSeeds, SourcePatch patch) {
        return new Mutant(name, patch, maxSeeds, Optional.empty());
    }

    static Mutant of(String name, Scenario scenario, SourcePatch patch) {
        return new Mutant(name, patch, DEFAULT_MAX_SEEDS, Optional.of(scenario));
    }

    /** Compiles the patch and returns a simulator that runs the patched code. */
    public Simulator load() {
        return new PatchedClassLoader(patch.compile()).newSimulator();
    }

    @Override
    public String toString() {
        return name;
    }
}
