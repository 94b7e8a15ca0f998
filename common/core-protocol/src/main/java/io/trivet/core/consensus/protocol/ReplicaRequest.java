package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.PartitionConfig;
import java.util.List;

/**
 * A request to a replica, usually from its leader. Requests may be lost, duplicated, reordered or delayed for minutes.
 *
 * <p>Each request must be one of three kinds. The kind selects the resends and the timeout in {@link TimeLimits}, and
 * what {@link ReplicaLatency} learns from the answer.
 *
 * @param <R> the answer of a replica that does not refuse the request
 */
public sealed interface ReplicaRequest<R> permits ReplicaRequest.Quick, ReplicaRequest.Write, ReplicaRequest.Scan {
    int partition();

    /** Takes little work, so its duration shows the load. */
    sealed interface Quick<R> extends ReplicaRequest<R> {}

    /** Waits for a commit, so its duration shows the load, and also how slow the disks are. */
    sealed interface Write<R> extends ReplicaRequest<R> {}

    /** Reads many rows and waits for other scans. It is resent rarely, and its duration does not count as load. */
    sealed interface Scan<R> extends ReplicaRequest<R> {}

    /** Paxos phase one: asks for a promise to accept nothing below the ballot. */
    record Prepare(int partition, Ballot ballot, long session, PartitionConfig config)
            implements Write<ReplicaResponse.Promised> {}

    /** Paxos phase two: asks to store rows. Writes, restamps, repairs and syncs all use this request. */
    record Accept(int partition, Ballot ballot, List<Row.Entry> entries) implements Write<ReplicaResponse.Accepted> {}

    /** Asks for the stored rows of the keys. */
    record Read(int partition, Ballot ballot, List<Bytes> keys) implements Quick<ReplicaResponse.RowsOrUnreadable> {}

    /** Asks for the stamp of the key's stored row. */
    record ReadStamp(int partition, Ballot ballot, Bytes key) implements Quick<ReplicaResponse.StampOrUnreadable> {}

    /** Asks whether these ballots are still the promised ones. All partitions must belong to one lane. */
    record Confirm(List<PartitionBallot> ballots) implements Quick<ReplicaResponse.Confirmed> {
        @Override
        public int partition() {
            return ballots.get(0).partition();
        }
    }

    record PartitionBallot(int partition, Ballot ballot) {}

    /** Asks to remove the key's row if it has exactly this stamp. */
    record Purge(int partition, Ballot ballot, Bytes key, RowStamp stamp) implements Quick<ReplicaResponse.Purged> {}

    /** Asks for one digest of the first {@code limit} rows, starting at the key {@code from}. */
    record Digest(int partition, Ballot ballot, Bytes from, int limit) implements Scan<ReplicaResponse.RangeDigest> {}

    /** Asks for a page of keys and stamps. */
    record ListKeys(int partition, Ballot ballot, KeySelection selection, int limit)
            implements Scan<ReplicaResponse.KeyPage> {}

    /** Asks for a page of whole rows, starting at the key {@code from}. */
    record ReadRange(int partition, Ballot ballot, Bytes from, int limit)
            implements Scan<ReplicaResponse.RowPageOrUnreadable> {}

    /** Asks for a page of keys and stamps whose values the replica has checked. */
    record CheckRange(int partition, Ballot ballot, Bytes from, int limit) implements Scan<ReplicaResponse.KeyPage> {}

    /** Reports that all replicas have the rows that the receiver stored up to a position, and asks for the next one. */
    record Settle(int partition, Ballot ballot, long position) implements Scan<ReplicaResponse.Position> {}

    /**
     * Asks, before a failover, whether the receiver still leads the partition.
     *
     * @param needsQuorum whether a quorum must confirm the leadership; otherwise the response only shows that the
     *     leader is alive
     */
    record ProbeLeader(int partition, boolean needsQuorum) implements Quick<ReplicaResponse.Leading> {}
}
