package io.trivet.simulation.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.scenario.Scenario;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks what the runs of {@code testing/simulate --mutants} in {@code .ci/run} leave out. */
final class MutantsIT {
    static final Mutant THROWING = Mutant.of(
            "a write batch throws",
            SourcePatch.in("WriteBatchApplier")
                    .insertBefore(
                            "if (!state.isPresent()) { state = state.withWrittenAt(",
                            "if (true) throw new IllegalStateException(\"injected\");"));

    private static final int SEEDS = 100;

    static Stream<Mutant> scriptedSiteMutants() {
        return Mutants.sites().stream().filter(mutant -> mutant.scenario().isPresent());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scriptedSiteMutants")
    void isCaughtByItsScenario(Mutant mutant) {
        Scenario scenario = mutant.scenario().orElseThrow();
        assertEquals(Optional.empty(), scenario.run(), "without the patch");
        assertTrue(mutant.load().runScenario(scenario.name()).isPresent());
    }

    @Test
    void noScenarioCatchesAPatchThatChangesNothing() {
        Simulator control = Mutants.CONTROL.load();
        for (Scenario scenario : Scenario.values()) {
            assertEquals(Optional.empty(), control.runScenario(scenario.name()));
        }
    }

    /** A leader resigns cleanly after an exception, so no other check would notice it. */
    @Test
    void anExceptionInALeaderIsAViolation() {
        Simulator simulator = THROWING.load();
        assertTrue(LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> simulator.run(seed, RunOptions.DEFAULT))
                .flatMap(result -> result.violation().stream())
                .anyMatch(message -> message.contains("injected")));
    }
}
