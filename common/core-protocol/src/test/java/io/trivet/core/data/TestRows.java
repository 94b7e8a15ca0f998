package io.trivet.core.data;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Optional;

/** Sample rows and writes for tests. */
public final class TestRows {
    public static final OperationId SOME_ID = OperationId.of(1_700_000_000_000L, 1, 2);
    public static final OperationId OLDER_ID = OperationId.of(1_600_000_000_000L, 3, 4);

    private TestRows() {}

    public static RowStamp stamp(int round, long step) {
        return new RowStamp(Ballot.of(1, round, 1), step);
    }

    public static Row.Entry entry(String key, int round, long step, String value) {
        return new Row.Entry(Bytes.utf8(key), value(stamp(round, step), value));
    }

    public static Row value(RowStamp stamp, String value) {
        return new Row(stamp, state(new KeyState.Content.Value(Bytes.utf8(value), "text/plain"), stamp));
    }

    public static Row.Entry tombstone(String key, int round, long step) {
        RowStamp stamp = stamp(round, step);
        return new Row.Entry(Bytes.utf8(key), new Row(stamp, state(KeyState.Content.TOMBSTONE, RowStamp.NONE)));
    }

    private static KeyState state(KeyState.Content content, RowStamp etag) {
        WriteReply reply = new WriteReply(WriteReply.Kind.CREATED, etag, 7, -1, 0);
        RecentOperations recent =
                new RecentOperations(List.of(new RecentOperations.Entry(SOME_ID, 42, -9, reply)), OLDER_ID);
        return new KeyState(content, etag, 7, KeyState.NEVER, 1_700_000_000_001L, KeyClock.of(1), recent);
    }

    public static ReplicaStorage.Write write(int partition, Row.Entry... entries) {
        return ReplicaStorage.Write.rows(partition, Optional.empty(), List.of(entries));
    }

    public static ReplicaStorage.AcceptorState promised(int round) {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));
        return new ReplicaStorage.AcceptorState(Ballot.of(1, round, 1), 77, Optional.of(config));
    }

    public static ReplicaResponse.RowSummary summary(Bytes key, Row row) {
        return new ReplicaResponse.RowSummary(
                key, row.stamp(), row.isTombstone(), row.state().dueAt());
    }
}
