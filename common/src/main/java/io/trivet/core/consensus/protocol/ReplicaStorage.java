package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The durable memory of one lane, through one fenced connection.
 *
 * <p>Commits become durable in the order in which they were begun. When one fails or its outcome is unknown, all begun
 * after it fail too, and the host throws this store and everything built on it away, connects anew and recovers. No
 * question is answered for a store whose fence another connection has taken.
 */
public interface ReplicaStorage {
    /** What is durable of every partition of the lane that has ever promised or seen a config. */
    Future<Map<Integer, AcceptorState>> recover();

    /** One transaction. The future completes when it is durable. */
    Future<CommitResult> commit(Write write);

    /** The stored rows, as of some moment after this call and after every commit that completed before it. */
    Future<List<Optional<Row>>> read(int partition, List<Bytes> keys);

    /** The digests of the partition's buckets. */
    Future<List<Long>> digests(int partition);

    /** A page of keys and stamps in key order, of one bucket or of all. */
    Future<ReplicaResponse.KeyPage> listKeys(int partition, int bucket, Bytes after, int limit);

    /** Completes when a query begun after this call has seen that the fence is still this connection's own. */
    Future<Void> checkFence();

    /** What a partition's acceptor remembers besides its rows. */
    record AcceptorState(Ballot promised, long session, Optional<PartitionConfig> config) {
        public static final AcceptorState INITIAL = new AcceptorState(Ballot.NONE, Write.NO_SESSION, Optional.empty());
    }

    /**
     * What one message has to be made durable, all or nothing.
     *
     * @param acceptorState the new promise and config, if they change
     * @param clearRows whether all rows of the partition go, before {@code rows} come
     * @param rows each stored if it is newer than what is there
     */
    record Write(
            int partition,
            Optional<AcceptorState> acceptorState,
            boolean clearRows,
            List<Row.Entry> rows,
            Optional<Removal> removal) {
        public static final long NO_SESSION = 0;

        public static Write acceptorState(int partition, AcceptorState acceptorState, boolean clearRows) {
            return new Write(partition, Optional.of(acceptorState), clearRows, List.of(), Optional.empty());
        }

        public static Write rows(int partition, Optional<AcceptorState> acceptorState, List<Row.Entry> rows) {
            return new Write(partition, acceptorState, false, rows, Optional.empty());
        }

        public static Write removal(int partition, Bytes key, Stamp stamp) {
            return new Write(partition, Optional.empty(), false, List.of(), Optional.of(new Removal(key, stamp)));
        }
    }

    /** A row to be forgotten, if exactly this stamp is stored. */
    record Removal(Bytes key, Stamp stamp) {}

    /** @param rows what became of each row of the write */
    record CommitResult(List<RowStatus> rows) {
        public boolean hasConflict() {
            return rows.contains(RowStatus.CONFLICT);
        }
    }

    /** What became of a row. */
    enum RowStatus {
        /** This very row is stored now. */
        STORED,
        /** A row with a higher stamp was there. */
        SUPERSEDED,
        /** A row with the same stamp and another content was there: something is broken. */
        CONFLICT
    }
}
