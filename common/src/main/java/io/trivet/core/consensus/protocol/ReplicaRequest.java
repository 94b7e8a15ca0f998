package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.PartitionConfig;
import java.util.List;

/** What a leader asks of a member. Each may be lost, repeated, delayed for minutes or overtaken. */
public sealed interface ReplicaRequest {
    int partition();

    /** Promise to accept nothing below this ballot. */
    record Prepare(int partition, Ballot ballot, long session, PartitionConfig config) implements ReplicaRequest {}

    /** Store these rows: writes, restamps, read repair, catching up and filling alike. */
    record Accept(int partition, Ballot ballot, List<Row.Entry> entries) implements ReplicaRequest {}

    /** Which rows are stored under these keys? */
    record Read(int partition, Ballot ballot, List<Bytes> keys) implements ReplicaRequest {}

    /** Are these still the ballots that you have promised? All are of partitions of one lane. */
    record Confirm(List<PartitionBallot> ballots) implements ReplicaRequest {
        @Override
        public int partition() {
            return ballots.get(0).partition();
        }
    }

    /** The ballot by which somebody believes to lead. */
    record PartitionBallot(int partition, Ballot ballot) {}

    /** Forget this very row. */
    record Purge(int partition, Ballot ballot, Bytes key, Stamp stamp) implements ReplicaRequest {}

    /** The digests of the partition's buckets. */
    record Digest(int partition, Ballot ballot) implements ReplicaRequest {}

    /**
     * Keys and stamps of one bucket, or of all of them ({@link #ALL_BUCKETS}), in key order after a key; after the
     * empty one: from the very first on, the floor's included.
     */
    record ListKeys(int partition, Ballot ballot, int bucket, Bytes after, int limit) implements ReplicaRequest {
        public static final int ALL_BUCKETS = -1;
    }

    /**
     * Do you lead this partition? Asked by whoever is about to take it over.
     *
     * @param needsQuorum whether a quorum still has to say so; if not, the answer only shows that the leader is there
     */
    record ProbeLeader(int partition, boolean needsQuorum) implements ReplicaRequest {}
}
