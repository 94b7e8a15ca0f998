package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.PartitionConfig;
import java.util.List;
import java.util.Optional;

/** A replica's response to a {@link ReplicaRequest}. The future that carries it ties it to its request. */
public sealed interface ReplicaResponse {
    /** @param previous the ballot promised before, or {@link Ballot#NONE} if the replica has restarted since */
    record Promised(Ballot previous) implements ReplicaResponse {}

    /** The replica does not serve the request's ballot. Its own promise may be higher, equal or lower. */
    record Refused(Ballot promised) implements ReplicaResponse {}

    /** The replica cannot serve the ballot's epoch. This response never ends a leadership. */
    record WrongEpoch(Optional<PartitionConfig> newest) implements ReplicaResponse {}

    /** @param stored for each row, true if exactly that row is now stored, and false otherwise */
    record Accepted(List<Boolean> stored) implements ReplicaResponse {}

    record Rows(List<Optional<Row>> rows) implements ReplicaResponse, RowsOrUnreadable {
        public Optional<Row> first() {
            return rows.get(0);
        }
    }

    /** The stamp is empty if the key has no row. */
    record Stamp(Optional<RowStamp> stamp) implements ReplicaResponse, StampOrUnreadable {}

    /** The answer to a read whose row is damaged. */
    record Unreadable(Bytes key) implements ReplicaResponse, RowsOrUnreadable, StampOrUnreadable, RowPageOrUnreadable {}

    sealed interface RowsOrUnreadable {}

    sealed interface StampOrUnreadable {}

    sealed interface RowPageOrUnreadable {}

    /** @param refused the current promise of each partition that is not confirmed */
    record Confirmed(List<ReplicaRequest.PartitionBallot> refused) implements ReplicaResponse {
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

    /** @param last the last key of the range, or empty if the range reaches the end of the partition */
    record RangeDigest(long digest, Optional<Bytes> last) implements ReplicaResponse {}

    record KeyPage(List<RowSummary> keys, boolean hasMore) implements ReplicaResponse {
        /** The answer to {@link KeySelection.Unsettled} from a replica whose rows are all unsettled. */
        public static final KeyPage ALL_UNSETTLED = new KeyPage(List.of(), true);

        /** Returns the last key that all these pages cover, or empty if all reach the end of the partition. */
        public static Optional<Bytes> commonEnd(List<KeyPage> pages) {
            return pages.stream()
                    .filter(KeyPage::hasMore)
                    .map(page -> page.last().key())
                    .min(Bytes::compareTo);
        }

        public RowSummary last() {
            return keys.getLast();
        }
    }

    record RowPage(List<Row.Entry> rows, boolean hasMore) implements ReplicaResponse, RowPageOrUnreadable {
        /** A page ends once its values reach this size. */
        public static final int MAX_BYTES = 256 << 10;
    }

    /** The argument for the next {@link ReplicaRequest.Settle}. */
    record Position(long position) implements ReplicaResponse {}

    /** The worker leads the partition under this ballot. If no quorum was needed, it may still be a candidate. */
    record Leading(Ballot ballot) implements ReplicaResponse {}

    /** The worker does not lead the partition, or no quorum confirmed it. */
    record NotLeading() implements ReplicaResponse {}

    /** A stored row without its value, for comparisons and sweeps. */
    record RowSummary(Bytes key, RowStamp stamp, boolean tombstone, long dueAt) {

        public static RowSummary of(Row.Entry entry) {
            Row row = entry.row();
            return new RowSummary(
                    entry.key(), row.stamp(), row.isTombstone(), row.state().dueAt());
        }

        public static RowSummary unreadable(Bytes key) {
            return new RowSummary(key, RowStamp.NONE, false, KeyState.NEVER);
        }

        public boolean isUnreadable() {
            return stamp.equals(RowStamp.NONE);
        }
    }
}
