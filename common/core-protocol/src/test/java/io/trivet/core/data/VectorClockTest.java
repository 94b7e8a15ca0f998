package io.trivet.core.data;

import static io.trivet.core.data.VectorClock.LOCAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;

class VectorClockTest {
    private static final VectorClock HERE = new VectorClock(Map.of(LOCAL, 3L, "b", 1L));
    private static final VectorClock THERE = new VectorClock(Map.of(LOCAL, 2L, "b", 5L, "c", 4L));

    @Test
    void aTickCountsOneWriteOfOneSite() {
        assertEquals(0, VectorClock.NONE.count(LOCAL));
        assertEquals(
                new VectorClock(Map.of(LOCAL, 2L)), VectorClock.NONE.tick(LOCAL).tick(LOCAL));
        assertEquals(new VectorClock(Map.of(LOCAL, 4L, "b", 1L)), HERE.tick(LOCAL));
        assertEquals(
                new VectorClock(Map.of(LOCAL, 1L, "b", 1L)),
                VectorClock.NONE.tick("b").tick(LOCAL));
    }

    @Test
    void tickDoesNotModifyTheOriginal() {
        VectorClock before = VectorClock.NONE.tick(LOCAL);
        before.tick(LOCAL);
        assertEquals(1, before.count(LOCAL));
        assertThrows(
                UnsupportedOperationException.class,
                () -> HERE.tick(LOCAL).counts().put(LOCAL, 0L));
    }

    @Test
    void mergeKeepsTheHigherCountPerSite() {
        VectorClock joined = new VectorClock(Map.of(LOCAL, 3L, "b", 5L, "c", 4L));
        assertEquals(joined, HERE.merge(THERE));
        assertEquals(joined, THERE.merge(HERE));
        assertEquals(joined, joined.merge(HERE));
    }

    @Test
    void mergeWithAnEmptyOrEqualClockChangesNothing() {
        assertEquals(HERE, HERE.merge(VectorClock.NONE));
        assertEquals(HERE, VectorClock.NONE.merge(HERE));
        assertEquals(HERE, HERE.merge(HERE));
    }
}
