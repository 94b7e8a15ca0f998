package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class LineageMergeTest {
    private static DatabaseLineage life(long incarnation, long nonce, long beat) {
        return new DatabaseLineage(new UUID(1, 2), incarnation, nonce, 1, beat);
    }

    private static void assertFurther(DatabaseLineage expected, DatabaseLineage a, DatabaseLineage b) {
        assertEquals(expected, DatabaseLineage.merge(a, b));
        assertEquals(expected, DatabaseLineage.merge(b, a));
    }

    @Test
    void theHigherBeatOfOneStartIsFurther() {
        assertFurther(life(3, 7, 20), life(3, 7, 10), life(3, 7, 20));
    }

    @Test
    void theNewerStartIsFurther() {
        assertFurther(life(4, 8, 20), life(3, 7, 10), life(4, 8, 20));
    }

    @Test
    void theHighestBeatIsRememberedAlsoWhenItIsOfTheOlderStart() {
        assertFurther(life(4, 8, 20), life(3, 7, 20), life(4, 8, 10));
    }
}
