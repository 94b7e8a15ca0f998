package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the kept seeds as regression tests. */
final class KeptSeedsTest {
    static List<KeptSeeds.KeptSeed> kept() {
        return KeptSeeds.all();
    }

    @ParameterizedTest
    @MethodSource("kept")
    void hasNoViolation(KeptSeeds.KeptSeed kept) {
        assertEquals(Optional.empty(), kept.run().violation());
    }
}
