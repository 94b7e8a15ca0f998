package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.limit.LimitName;
import io.trivet.fixture.TestRun;
import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A limit that nothing reaches may hide a state that a node never leaves. */
final class LimitCoverageIT {
    private static final int MAX_SEEDS = 2_000;
    private static final Pattern TESTED = Pattern.compile("assertReachedAndLeft\\([^;]*LimitName\\.(\\w+)");

    @Test
    void aRunOrATestReachesEveryLimit() throws IOException {
        Set<LimitName> tested = testedLimits();
        // The seeded test of the HTTP layer fails unless it reaches all limits of that layer.
        Set<String> unreached = Stream.of(LimitName.values())
                .filter(name -> !name.name().startsWith("HTTP_") && !tested.contains(name))
                .map(LimitName::label)
                .collect(Collectors.toCollection(TreeSet::new));

        for (int run = 0; run * Simulation.SEEDS_PER_RUN_WITH_BURSTS < MAX_SEEDS && !unreached.isEmpty(); run++) {
            RunOptions options = run % 2 == 0 ? RunOptions.DEFAULT.withWatchers() : RunOptions.DEFAULT.withBackups();
            RunResult result = Simulation.run((long) run * Simulation.SEEDS_PER_RUN_WITH_BURSTS, options);
            assertEquals(Optional.empty(), result.violation(), () -> "seed " + result.seed() + " with " + options);
            unreached.removeIf(label -> result.counters().runsAtLimit.get(label) > 0);
        }

        assertEquals(Set.of(), unreached, "Add these limits to SmallLimits, or write a test that uses LimitAssertions");
    }

    private static Set<LimitName> testedLimits() throws IOException {
        Set<LimitName> names = EnumSet.noneOf(LimitName.class);
        for (String folder : List.of("common", "worker-verticle", "controller-verticle")) {
            try (Stream<Path> files = Files.walk(TestRun.ROOT.resolve(folder))) {
                for (Path test : files.filter(file -> file.toString().matches(".*(Test|IT)\\.java"))
                        .toList()) {
                    TESTED.matcher(Files.readString(test))
                            .results()
                            .forEach(call -> names.add(LimitName.valueOf(call.group(1))));
                }
            }
        }
        return names;
    }
}
