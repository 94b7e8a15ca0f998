package io.trivet.simulation;

import io.trivet.fixture.TestRun;
import io.trivet.simulation.mutant.Mutant;
import io.trivet.simulation.mutant.Mutants;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers the seed that last caught each mutant, because the search for one can take thousands of runs. */
final class CatchingSeeds {
    private final Path file = TestRun.ROOT.resolve("testing/simulation/catching-seeds.txt");
    private final Map<String, Long> seeds = new HashMap<>();

    CatchingSeeds() {
        try {
            for (String line : Files.readAllLines(file)) {
                String[] seedAndName = line.split(" ", 2);
                seeds.put(seedAndName[1], Long.valueOf(seedAndName[0]));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<Long> of(Mutant mutant) {
        return Optional.ofNullable(seeds.get(mutant.name()));
    }

    /** Rewrites the file, without the mutants that no longer exist. */
    void save(Mutant mutant, long seed) {
        seeds.put(mutant.name(), seed);
        try {
            Files.write(
                    file,
                    Mutants.all()
                            .map(Mutant::name)
                            .filter(seeds::containsKey)
                            .map(name -> seeds.get(name) + " " + name)
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
