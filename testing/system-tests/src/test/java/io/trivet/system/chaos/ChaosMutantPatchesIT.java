package io.trivet.system.chaos;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.simulation.mutant.SourcePatch;
import io.trivet.system.cluster.ClockOffset;
import io.trivet.system.cluster.PatchedLauncher;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the patches of {@code ChaosIT} and {@code SoakIT} still fit the sources. */
class ChaosMutantPatchesIT {
    static Stream<SourcePatch> patches() {
        return Stream.concat(
                Stream.of(ClockOffset.PATCH, PatchedLauncher.WITHOUT_POSTGRES),
                ChaosMutant.ALL.stream().map(ChaosMutant::patch));
    }

    @ParameterizedTest
    @MethodSource("patches")
    void fitsExactlyOnceAndCompiles(SourcePatch patch) {
        assertFalse(patch.compile().isEmpty());
    }
}
