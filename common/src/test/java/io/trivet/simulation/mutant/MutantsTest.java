package io.trivet.simulation.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.Rules;
import io.trivet.simulation.SimulateOptions;
import io.trivet.simulation.cluster.Simulation;
import io.trivet.simulation.cluster.Simulation.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mistakes that the simulation notices quickly; deploy/simulate --mutants looks for all of them. */
final class MutantsTest {
    private static final int SEEDS = 100;

    private static Stream<String> violations(Mutant mutant, long seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> Simulation.run(seed, mutant, SimulateOptions.DEFAULT_OPERATIONS, false))
                .filter(outcome -> outcome.violation().isPresent())
                .map(Outcome::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a promise answered before it is durable",
                "an acceptor takes a lower ballot",
                "quorum of the new voters only",
                "F1: an unchosen row is pushed with its own stamp",
                "F6: a restamp abandoned half-way",
                "F7: a key forgotten while a step is pending",
                "a read without confirmation",
                "F3: ids are looked up for retries only",
                "R7: a recorded decline moves the version",
                "F14: the ETag is the stamp",
                "S4: members that missed something are not repaired",
                "all writes of a fold share one ETag",
                "a new id while the old one may be applied"
            })
    void isCaught(String name) {
        Mutant mutant = Mutants.all().stream()
                .filter(each -> each.name().equals(name))
                .findAny()
                .orElseThrow();
        assertTrue(violations(mutant, SEEDS).findAny().isPresent(), () -> "not caught in " + SEEDS + " seeds");
    }

    @Test
    void nothingIsCaughtWithoutMutation() {
        assertEquals(Optional.empty(), violations(Mutant.NONE, SEEDS).findAny());
    }

    /** It ends a leadership in order, so nothing else would show it. */
    @Test
    void whatIsThrownIsNoOrdinaryFailure() {
        Mutant throwing = Mutant.of("a fold throws", new Rules() {
            @Override
            public long versionAfterDecline(long version) {
                throw new IllegalStateException("of this test");
            }
        });
        assertTrue(violations(throwing, SEEDS).anyMatch(outcome -> outcome.contains("of this test")));
    }

    @Test
    void namesTellThemApart() {
        List<String> names = Mutants.all().stream().map(Mutant::name).toList();
        assertEquals(names.size(), new HashSet<>(names).size());
    }
}
