package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.STORED;
import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.SUPERSEDED;
import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.promised;
import static io.trivet.core.data.TestRows.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InMemoryRowsTest {
    private final InMemoryRows rows = new InMemoryRows(0);

    @Test
    void aCopyIsIndependent() {
        rows.apply(write(1, entry("a", 1, 1, "one")));
        ReplicaResponse.RangeDigest digest = rows.digest(1, Bytes.EMPTY, 9);
        InMemoryRows copy = rows.copy();
        rows.apply(write(1, entry("a", 1, 2, "two")));
        copy.apply(ReplicaStorage.Write.acceptorState(1, promised(1), false));
        assertEquals(digest, copy.digest(1, Bytes.EMPTY, 9));
        assertNotEquals(digest, rows.digest(1, Bytes.EMPTY, 9));
        assertEquals(Optional.of(entry("a", 1, 1, "one").row()), copy.row(1, Bytes.utf8("a")));
        assertEquals(ReplicaStorage.AcceptorState.INITIAL, rows.acceptorState(1));
    }

    @Test
    void reportsTheStateAtTheEndOfTheTransaction() {
        List<ReplicaStorage.CommitResult> committed = rows.apply(List.of(
                write(1, entry("a", 1, 1, "one"), entry("b", 1, 1, "b")),
                write(2, entry("a", 1, 1, "one")),
                write(1, entry("a", 1, 2, "two"))));
        assertEquals(List.of(SUPERSEDED, STORED), committed.get(0).rows());
        assertEquals(List.of(STORED), committed.get(1).rows());
        assertEquals(List.of(STORED), committed.get(2).rows());
    }

    @Test
    void onlyTheLanesOwnPartitionsAreRecovered() {
        rows.apply(ReplicaStorage.Write.acceptorState(1, promised(1), false));
        rows.apply(ReplicaStorage.Write.acceptorState(2, promised(2), false));
        assertEquals(Map.of(2, promised(2)), rows.recover(partition -> partition % 2 == 0));
    }

    @Test
    void entriesAreAllRowsInKeyOrder() {
        rows.apply(write(1, entry("b", 1, 1, "b"), entry("a", 1, 1, "a")));
        assertEquals(List.of(entry("a", 1, 1, "a"), entry("b", 1, 1, "b")), rows.entries(1));
        assertEquals(List.of(), rows.entries(9));
    }
}
