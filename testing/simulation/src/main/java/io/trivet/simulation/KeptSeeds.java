package io.trivet.simulation;

import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs the seeds in kept-seeds.txt, each of which once revealed a bug. */
final class KeptSeeds {
    record KeptSeed(long seed, String description) {
        private static KeptSeed of(String line) {
            String[] parts = line.split("#", 2);
            return new KeptSeed(Long.parseLong(parts[0].trim()), parts[1].trim());
        }

        RunResult run() {
            return Simulation.run(seed, RunOptions.DEFAULT);
        }
    }

    private final PrintWriter out;

    KeptSeeds(PrintWriter out) {
        this.out = out;
    }

    static List<KeptSeed> all() {
        try (InputStream file = KeptSeeds.class.getResourceAsStream("/kept-seeds.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(KeptSeed::of)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean runAll() {
        List<KeptSeed> all = all();
        int violations = 0;
        for (KeptSeed kept : all) {
            RunResult outcome = kept.run();
            if (outcome.violation().isPresent()) {
                violations++;
                out.println(
                        "kept seed " + kept.seed() + " (" + kept.description() + "): " + SeedReplay.summarize(outcome));
                out.println("    replay it: testing/simulate --seed " + kept.seed());
            }
        }
        out.println("kept seeds: " + all.size() + ", " + violations + " violations");
        return violations == 0;
    }
}
