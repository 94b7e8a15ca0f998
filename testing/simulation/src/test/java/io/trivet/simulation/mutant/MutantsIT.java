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

/** Tests the scenarios, and that patching works. {@code testing/simulate --mutants} runs all mutants. */
final class MutantsIT {
    static final Mutant THROWING = Mutant.of(
            "a write batch throws",
            SourcePatch.in("WriteBatchApplier")
                    .insertBefore(
                            "if (!state.isPresent()) { state = state.withWrittenAt(",
                            "if (true) throw new IllegalStateException(\"injected\");"));

    private static final int SEEDS = 100;

    private static Stream<String> violations(Mutant mutant, long seeds, RunOptions options) {
        Simulator simulator = mutant.load();
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> simulator.run(seed, options))
                .flatMap(result -> result.violation().stream());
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
