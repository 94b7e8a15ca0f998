package io.trivet.simulation.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.cluster.RunOptions;
import io.trivet.simulation.scenario.Scenario;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the mutants that are caught quickly. {@code testing/simulate --mutants} runs all of them. */
final class MutantsIT {
    static final Mutant THROWING = Mutant.of(
            "a write batch throws",
            SourcePatch.in("WriteBatchApplier")
                    .insertBefore(
                            "state = state.isPresent() ?", "if (true) throw new IllegalStateException(\"injected\");"));

    private static final int SEEDS = 100;
    private static final int MAX_QUICK_SEEDS = 200;

    private static Stream<String> violations(Mutant mutant, long seeds, RunOptions options) {
        Simulator simulator = mutant.load();
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> simulator.run(seed, options))
                .flatMap(result -> result.violation().stream());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a promise is sent before it is durable",
                "an acceptor takes a lower ballot",
                "a replica change uses only the new voters",
                "F1: an unchosen row is sent with its old stamp",
                "F6: a restamp is abandoned halfway",
                "F7: a key is evicted while a write is pending",
                "a read is not confirmed",
                "a purge forgets the fencing number",
                "a retry gets the current fencing number",
                "F3: ids are looked up only for retries",
                "R7: a recorded decline raises the version",
                "F14: the stamp is used as the ETag",
                "S4: lagging replicas are not repaired",
                "all writes of a batch share one ETag",
                "a write gets a new id while the old one may be applied"
            })
    void isCaughtByRandomSchedules(String name) {
        assertTrue(violations(Mutants.named(name), SEEDS, RunOptions.DEFAULT)
                .findAny()
                .isPresent());
    }

    static Stream<Mutant> watchMutants() {
        return Mutants.watch().stream().filter(mutant -> mutant.maxSeeds() <= MAX_QUICK_SEEDS);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("watchMutants")
    void isCaughtByWatchers(Mutant mutant) {
        assertTrue(violations(mutant, mutant.maxSeeds(), RunOptions.DEFAULT.withWatchers())
                .findAny()
                .isPresent());
    }

    static Stream<Mutant> backupMutants() {
        return Mutants.backup().stream().filter(mutant -> mutant.maxSeeds() <= MAX_QUICK_SEEDS);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("backupMutants")
    void isCaughtByBackups(Mutant mutant) {
        assertTrue(violations(mutant, mutant.maxSeeds(), RunOptions.DEFAULT.withBackups())
                .findAny()
                .isPresent());
    }

    static Stream<Mutant> scriptedMutants() {
        return Mutants.all().filter(mutant -> mutant.scenario().isPresent());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scriptedMutants")
    void isCaughtByItsScenario(Mutant mutant) {
        Scenario scenario = mutant.scenario().orElseThrow();
        assertEquals(Optional.empty(), scenario.run(), "without the patch");
        assertTrue(mutant.load().runScenario(scenario.name()).isPresent());
    }

    @Test
    void aPatchThatChangesNothingIsNotCaught() {
        assertEquals(
                Optional.empty(),
                violations(Mutants.CONTROL, SEEDS, RunOptions.DEFAULT).findAny());
        Simulator control = Mutants.CONTROL.load();
        for (Scenario scenario : Scenario.values()) {
            assertEquals(Optional.empty(), control.runScenario(scenario.name()));
        }
    }

    /** A leader resigns cleanly after an exception, so no other check would notice it. */
    @Test
    void anExceptionInALeaderIsAViolation() {
        assertTrue(violations(THROWING, SEEDS, RunOptions.DEFAULT).anyMatch(message -> message.contains("injected")));
    }
}
