package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.PartitionConfig;
import java.util.List;

/**
 * A request to a replica, usually from its leader. Requests may be lost, duplicated, reordered or delayed for minutes.
 */
public sealed interface ReplicaRequest {
    int partition();

    /** Paxos phase one: asks for a promise to accept nothing below the ballot. */
    record Prepare(int partition, Ballot ballot, long session, PartitionConfig config) implements ReplicaRequest {}

    /** Paxos phase two: asks to store rows. Writes, restamps, repairs and syncs all use this request. */
    record Accept(int partition, Ballot ballot, List<Row.Entry> entries) implements ReplicaRequest {}

    /** Asks for the stored rows of the keys. */
    record Read(int partition, Ballot ballot, List<Bytes> keys) implements ReplicaRequest {}

    /** Asks for the stamp of the key's stored row. */
    record ReadStamp(int partition, Ballot ballot, Bytes key) implements ReplicaRequest {}

    /** Asks whether these ballots are still the promised ones. All partitions must belong to one lane. */
    record Confirm(List<PartitionBallot> ballots) implements ReplicaRequest {
        @Override
        public int partition() {
            return ballots.get(0).partition();
        }
    }

    record PartitionBallot(int partition, Ballot ballot) {}

    /** Asks to remove the key's row if it has exactly this stamp. */
    record Purge(int partition, Ballot ballot, Bytes key, RowStamp stamp) implements ReplicaRequest {}

    /** Asks for one digest of the first {@code limit} rows, starting at the key {@code from}. */
    record Digest(int partition, Ballot ballot, Bytes from, int limit) implements ReplicaRequest {}

    /** Asks for a page of keys and stamps. */
    record ListKeys(int partition, Ballot ballot, KeySelection selection, int limit) implements ReplicaRequest {}

    /** Asks for a page of whole rows, starting at the key {@code from}. */
    record ReadRange(int partition, Ballot ballot, Bytes from, int limit) implements ReplicaRequest {}

    /** Asks for a page of keys and stamps whose values the replica has checked. */
    record CheckRange(int partition, Ballot ballot, Bytes from, int limit) implements ReplicaRequest {}

    /** Reports that all replicas have the rows that the receiver stored up to a position, and asks for the next one. */
    record Settle(int partition, Ballot ballot, long position) implements ReplicaRequest {}

    /**
     * Asks, before a failover, whether the receiver still leads the partition.
     *
     * @param needsQuorum whether a quorum must confirm the leadership; otherwise the response only shows that the
     *     leader is alive
     */
    record ProbeLeader(int partition, boolean needsQuorum) implements ReplicaRequest {}
}
