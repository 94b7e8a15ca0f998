package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.PartitionConfig;
import java.util.List;
import java.util.Optional;

/** What a member answers to a leader. Which question it answers is told by the future that carries it. */
public sealed interface ReplicaResponse {
    /** @param previous the ballot promised before, {@link Ballot#NONE} when that is not remembered */
    record Promised(Ballot previous) implements ReplicaResponse {}

    /** A higher ballot (for a prepare: a higher or equal one) has been promised, or a lower one only. */
    record Refused(Ballot promised) implements ReplicaResponse {}

    /** The ballot's epoch is not that of the newest config seen. Ends no leadership and carries no ballot. */
    record WrongEpoch(Optional<PartitionConfig> newest) implements ReplicaResponse {}

    /** @param stored for each row: is this very row stored now? Otherwise it was passed over for a higher one */
    record Accepted(List<Boolean> stored) implements ReplicaResponse {}

    record Rows(List<Optional<Row>> rows) implements ReplicaResponse {}

    /** @param refused partitions asked about of which another ballot is promised, and that; the others are confirmed */
    record Confirmed(List<ReplicaRequest.PartitionBallot> refused) implements ReplicaResponse {
        /** What it says of this partition alone. */
        public ReplicaResponse forPartition(int partition) {
            for (ReplicaRequest.PartitionBallot promise : refused) {
                if (promise.partition() == partition) {
                    return new Refused(promise.ballot());
                }
            }
            return this;
        }
    }

    record Purged() implements ReplicaResponse {}

    record Digests(List<Long> buckets) implements ReplicaResponse {}

    /** @param hasMore whether there are keys after the last one */
    record KeyPage(List<RowSummary> keys, boolean hasMore) implements ReplicaResponse {}

    /** @param ballot the ballot that a quorum has just confirmed */
    record Leading(Ballot ballot) implements ReplicaResponse {}

    /** This member does not lead, or could not confirm that it does. */
    record NotLeading() implements ReplicaResponse {}

    /**
     * A stored row as comparisons and background passes see it, without its value.
     *
     * @param size of the value in bytes
     */
    record RowSummary(Bytes key, Stamp stamp, boolean tombstone, long expiresAt, long writtenAt, int size) {
        public static RowSummary of(Bytes key, Row row) {
            return new RowSummary(
                    key,
                    row.stamp(),
                    row.isTombstone(),
                    row.state().expiresAt(),
                    row.state().writtenAt(),
                    row.state().content().length());
        }
    }
}
