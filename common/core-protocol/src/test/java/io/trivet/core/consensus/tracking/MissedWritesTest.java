package io.trivet.core.consensus.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MissedWritesTest {
    private static final Bytes X = Bytes.utf8("x");
    private static final Bytes Y = Bytes.utf8("y");
    private static final RowStamp OLD = new RowStamp(Ballot.NONE, 1);
    private static final RowStamp NEW = new RowStamp(Ballot.NONE, 2);

    private final MissedWrites missed = new MissedWrites(LimitRegistry.unread().open(LimitName.MISSED_KEYS, 2));

    @Test
    void aLateAcknowledgementClearsTheRecord() {
        missed.add(1, X, OLD);
        missed.add(1, Y, OLD);
        missed.remove(1, X, OLD);
        missed.remove(2, Y, OLD);
        assertEquals(Map.of(Y, OLD), missed.take(1));
        missed.add(1, X, OLD);
        missed.remove(1, X, OLD);
        assertFalse(missed.hasKeys(1));
    }

    /** The replica missed two writes, and then acknowledges the first. */
    @Test
    void aLateAcknowledgementKeepsNewerMisses() {
        missed.add(1, X, OLD);
        missed.add(1, X, NEW);
        missed.add(1, X, OLD);
        missed.remove(1, X, OLD);
        assertEquals(Map.of(X, NEW), missed.take(1));
        missed.add(1, X, OLD);
        missed.remove(1, X, NEW);
        assertFalse(missed.hasKeys(1));
    }

    @Test
    void overflowRequiresAComparison() {
        missed.markCompared(1);
        List.of("a", "b", "b", "a").forEach(key -> missed.add(1, Bytes.utf8(key), OLD));
        assertTrue(missed.isCompared(1));
        missed.add(1, Bytes.utf8("c"), OLD);
        missed.take(1);
        assertFalse(missed.isCompared(1));
    }

    @Test
    void theLimitAppliesPerReplica() {
        List.of("a", "b", "c").forEach(key -> missed.add(1, Bytes.utf8(key), OLD));
        missed.add(2, X, OLD);
        assertEquals(2, missed.take(1).size());
        assertEquals(1, missed.take(2).size());
    }
}
