package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a few hundred fixed seeds. Use testing/simulate to try new ones. */
final class SimulationIT {
    /** The rarest of the required events is a restored database, which first occurs after more than 120 seeds. */
    private static final int SEEDS = 200;

    private static final RunCounters TOTAL = new RunCounters();
    private static final List<String> VIOLATIONS = new ArrayList<>();

    @BeforeAll
    static void run() {
        LongStream.range(0, SEEDS)
                .mapToObj(seed -> Simulation.run(seed, RunOptions.DEFAULT))
                .forEach(SimulationIT::add);
    }

    private static void add(RunResult outcome) {
        TOTAL.add(outcome.counters());
        outcome.violation().ifPresent(message -> VIOLATIONS.add("seed " + outcome.seed() + ": " + message));
    }

    @Test
    void findsNoViolation() {
        assertEquals(List.of(), VIOLATIONS);
    }

    static List<Arguments> requiredEvents() {
        return List.of(
                event("elections", counters -> counters.elections),
                event("lists", counters -> counters.lists),
                event("pages from cached folders", counters -> counters.cachedPages),
                event("ballot renewals", counters -> counters.ballotRenewals),
                event("restamped rows", counters -> counters.restamps),
                event("orphans overwritten", counters -> counters.orphansOverwritten),
                event("tombstones purged", counters -> counters.purges),
                event("replica changes", counters -> counters.configs),
                event("changes synced", counters -> counters.synced),
                event("rows wiped", counters -> counters.wipes),
                event("leaderships verified", counters -> counters.verified),
                event("lanes lost", counters -> counters.lanesLost),
                event("databases restored from backups", counters -> counters.restored),
                event("operations of unknown outcome", counters -> counters.unknown),
                event("operations declined", counters -> counters.declined));
    }

    private static Arguments event(String name, ToLongFunction<RunCounters> counter) {
        return Arguments.of(name, counter);
    }

    /** The simulation proves nothing about an event that never occurs. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("requiredEvents")
    void occursAtLeastOnce(String name, ToLongFunction<RunCounters> counter) {
        assertTrue(counter.applyAsLong(TOTAL) > 0, () -> "no " + name + " in " + SEEDS + " seeds: " + TOTAL);
    }

    /** A real worker needs up to 1.5 s to serve again after a crash. A list also needs all leaders to be verified. */
    @Test
    void mostOperationsSucceed() {
        assertTrue(TOTAL.unknown + TOTAL.failed < TOTAL.operations / 6, TOTAL::toString);
        assertTrue(TOTAL.failedLists < TOTAL.lists, TOTAL::toString);
    }
}
