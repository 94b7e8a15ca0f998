package io.trivet.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ApiBaselineTest {
    private static final Set<String> COMMITTED = Set.of("Codec", "Codec.read()", "Codec requires read()");

    @Test
    void additionsAndDroppedDemandsAreCompatible() {
        Set<String> facts = Set.of("Codec", "Codec.read()", "Codec.write()", "Hook", "Hook requires run()");

        assertEquals(List.of(), ApiBaseline.breaks(COMMITTED, facts));
    }

    @Test
    void removalsAndNewDemandsBreak() {
        assertEquals(
                List.of("newly required: Codec requires write()", "removed or changed: Codec.read()"),
                ApiBaseline.breaks(COMMITTED, Set.of("Codec", "Codec.write()", "Codec requires write()")));
    }
}
