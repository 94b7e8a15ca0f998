package io.trivet.simulation.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the patches still fit the sources. If you change a patched line, update its mutant. */
final class MutantPatchesIT {
    static Stream<Mutant> mutants() {
        return Stream.concat(Mutants.all(), Stream.of(Mutants.CONTROL, MutantsIT.THROWING));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void fitsExactlyOnceAndCompiles(Mutant mutant) {
        assertFalse(mutant.patch().compile().isEmpty());
    }

    @Test
    void namesAreUnique() {
        assertEquals(mutants().count(), mutants().map(Mutant::name).distinct().count());
    }

    @Test
    void matchingIgnoresWhiteSpaceAndComments() {
        SourcePatch patch = SourcePatch.in("Acceptor").replace("class /* any */\n Acceptor{", "class Acceptor {");
        assertFalse(patch.compile().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"noSuchCode, does not occur", "return, more than once", "class Acceptor, does not compile"})
    void rejectsABrokenPatch(String target, String problem) {
        SourcePatch patch = SourcePatch.in("Acceptor").remove(target);
        String message =
                assertThrows(IllegalStateException.class, patch::compile).getMessage();
        assertTrue(message.contains(problem), message);
    }
}
