package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MissedWritesTest {
    private static final Bytes X = Bytes.utf8("x");
    private static final Bytes Y = Bytes.utf8("y");
    private static final Stamp OLD = new Stamp(Ballot.NONE, 1);
    private static final Stamp NEW = new Stamp(Ballot.NONE, 2);

    private final MissedWrites behind = new MissedWrites(2);

    @Test
    void whoWasOnlyLateIsNotBehind() {
        behind.add(1, X, OLD);
        behind.add(1, Y, OLD);
        behind.remove(1, X, OLD);
        behind.remove(2, Y, OLD);
        assertEquals(Map.of(Y, OLD), behind.take(1));
        behind.add(1, X, OLD);
        behind.remove(1, X, OLD);
        assertTrue(behind.isEmpty());
    }

    /** The replica missed two writes, and then acknowledges the first. */
    @Test
    void whatWasMissedSinceStaysNoted() {
        behind.add(1, X, OLD);
        behind.add(1, X, NEW);
        behind.add(1, X, OLD);
        behind.remove(1, X, OLD);
        assertEquals(Map.of(X, NEW), behind.take(1));
        behind.add(1, X, OLD);
        behind.remove(1, X, NEW);
        assertTrue(behind.isEmpty());
    }

    @Test
    void whatIsTooMuchToNoteIsToBeLookedForAtWhoMissedIt() {
        List.of("a", "b", "b", "a").forEach(key -> behind.add(1, Bytes.utf8(key), OLD));
        assertFalse(behind.takeNeedsComparison(1));
        behind.add(1, Bytes.utf8("c"), OLD);
        behind.take(1);
        assertFalse(behind.isEmpty());
        assertEquals(List.of(1), behind.workers());
        assertTrue(behind.takeNeedsComparison(1));
        assertTrue(behind.isEmpty());
        behind.requireComparison(1);
        behind.retainReplicas(WorkerSet.of(2));
        assertTrue(behind.isEmpty());
    }

    @Test
    void thereIsABoundForEach() {
        List.of("a", "b", "c").forEach(key -> behind.add(1, Bytes.utf8(key), OLD));
        behind.add(2, X, OLD);
        assertEquals(2, behind.take(1).size());
        assertEquals(1, behind.take(2).size());
    }
}
