package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The durable storage of one lane, accessed through one fenced connection.
 *
 * <p>Commits become durable in the order of the calls. If a commit fails or its outcome is unknown, all later commits
 * fail too (rule fail-all-later-statements). The worker then discards this object and all state built on it, reconnects
 * and recovers. No call succeeds after another connection has taken the fence (rule fence-every-statement).
 *
 * <p>A query never passes off an unreadable row as absent (rule unreadable-is-not-absent). Unless a method says
 * otherwise, it fails with an {@link UnreadableRowException}. Any later write of that key replaces the row, whatever
 * its stamp.
 */
public interface ReplicaStorage {
    /** Loads the state of each partition of the lane that has ever stored a promise or a config. */
    Future<Map<Integer, AcceptorState>> recover();

    /** Applies the write atomically. The future completes when the write is durable. */
    Future<CommitResult> commit(Write write);

    /** Stores the map and its cluster version. No later commit becomes durable without it. */
    Future<Void> saveMap(ClusterMap map);

    /** Reads the rows as of some moment after this call, so it sees all commits that have completed. */
    Future<List<Optional<Row>>> read(int partition, List<Bytes> keys);

    /** Like {@link #read}, but the storage may skip the value and its check. */
    default Future<Optional<RowStamp>> readStamp(int partition, Bytes key) {
        return read(partition, List.of(key)).map(rows -> rows.get(0).map(Row::stamp));
    }

    /** Whether recent reads have waited for a disk. Safety does not depend on the answer. */
    default boolean hasSlowReads() {
        return false;
    }

    /**
     * Returns the XOR of the {@link io.trivet.core.data.RowDigest}s of the first rows, starting at a key. If it meets
     * an unreadable row, it returns a digest that no healthy replica has, and the range may end early.
     */
    Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit);

    /** A page in the order of the keys shows an unreadable row as {@link ReplicaResponse.RowSummary#unreadable}. */
    Future<ReplicaResponse.KeyPage> listKeys(int partition, KeySelection selection, int limit);

    /** The page ends before an unreadable row, so the call fails only if its first row is unreadable. */
    Future<ReplicaResponse.RowPage> readRange(int partition, Bytes from, int limit);

    /** Makes sure that lists find these rows, if the storage keeps a separate index for lists. */
    default Future<Void> checkIndexes(int partition, Bytes from, int limit) {
        return Future.succeededFuture();
    }

    /**
     * Settles the rows that were stored up to a position that this method has returned, even on an earlier connection.
     *
     * <p>A row is unsettled from the commit that stores it. The storage may count further rows as unsettled, and it
     * counts all of them if there are too many to list.
     *
     * @return a position that covers only rows whose commit has started. It may lag behind by some seconds.
     */
    Future<Long> settle(int partition, long position);

    /** Returns the values under these prefixes that expire first, earliest first. The prefixes must not overlap. */
    Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit);

    /**
     * Lists the keys with values in order across the partitions. Keys that expired recently, and after the span's
     * cutoff, are included, because only the leader may decide that a key has expired. A key with an intent is
     * a {@link DoubtfulKey}, with or without a value. The delimiter is ignored.
     *
     * @param witnessed the page also has the keys of these partitions, but without their values
     * @param valueBytes the page ends once its values reach this size; 0 lists no values
     */
    Future<ListPage> list(List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes);

    /** Like {@link #list} without values, but with the sizes of histories, all expired values and all tombstones. */
    Future<ListPage> listRows(int partition, KeySpan span, int limit);

    /** Succeeds if this connection still held the fence at some moment after this call. */
    Future<Void> checkFence();

    /** An acceptor's promise, the session that obtained it, and the newest config that the acceptor has seen. */
    record AcceptorState(Ballot promised, long session, Optional<PartitionConfig> config) {
        public static final AcceptorState INITIAL = new AcceptorState(Ballot.NONE, Write.NO_SESSION, Optional.empty());
    }

    /**
     * The changes that one request makes to a partition.
     *
     * @param acceptorState the new promise and config, if they change
     * @param clearRows whether to remove all existing rows of the partition first
     * @param damaged whether the replica may lack settled rows
     * @param rows each row is stored only if its stamp is higher than the existing one
     */
    record Write(
            int partition,
            Optional<AcceptorState> acceptorState,
            boolean clearRows,
            boolean damaged,
            List<Row.Entry> rows,
            Optional<Removal> removal) {
        public static final long NO_SESSION = 0;

        /**
         * Whether all rows become unsettled. Other replicas settle their rows once the replicas of their config have
         * them. A replica that is new, cleared or damaged, or has missed a config, may lack such rows.
         */
        public boolean unsettlesAll(AcceptorState before) {
            int known = before.config().map(PartitionConfig::epoch).orElse(Integer.MIN_VALUE);
            boolean missedConfig = acceptorState
                    .flatMap(AcceptorState::config)
                    .filter(config -> config.epoch() > known + 1)
                    .isPresent();
            return damaged || clearRows || missedConfig;
        }

        public static Write acceptorState(int partition, AcceptorState acceptorState, boolean clearRows) {
            return new Write(partition, Optional.of(acceptorState), clearRows, false, List.of(), Optional.empty());
        }

        public static Write damage(int partition, AcceptorState acceptorState) {
            return new Write(partition, Optional.of(acceptorState), false, true, List.of(), Optional.empty());
        }

        public static Write rows(int partition, Optional<AcceptorState> acceptorState, List<Row.Entry> rows) {
            return new Write(partition, acceptorState, false, false, rows, Optional.empty());
        }

        public static Write removal(int partition, Bytes key, RowStamp stamp) {
            return new Write(
                    partition, Optional.empty(), false, false, List.of(), Optional.of(new Removal(key, stamp)));
        }
    }

    /** One page of a listing. */
    record ListPage(List<ScannedKey> items, boolean hasMore) {
        public ListPage {
            items = List.copyOf(items);
        }

        /** Leaves out the doubtful keys. */
        public List<ListedKey> listedKeys() {
            return items.stream()
                    .filter(ListedKey.class::isInstance)
                    .map(ListedKey.class::cast)
                    .toList();
        }

        public Bytes lastKey() {
            return items.getLast().key();
        }

        /** Returns the last key if more follow. */
        public Optional<Bytes> end() {
            return hasMore ? Optional.of(lastKey()) : Optional.empty();
        }

        /** Ends the page with the item that reaches this size. */
        public ListPage withinBytes(long maxBytes) {
            int count = 0;
            for (long bytes = 0; count < items.size() && (count == 0 || bytes < maxBytes); count++) {
                bytes += items.get(count).bytes();
            }
            return count == items.size() ? this : new ListPage(items.subList(0, count), true);
        }
    }

    /** The wall-clock time at which a key expires. */
    record KeyExpiry(Bytes key, long expiresAt) {
        public static final Comparator<KeyExpiry> EARLIEST_FIRST =
                Comparator.comparingLong(KeyExpiry::expiresAt).thenComparing(KeyExpiry::key);
    }

    /** Removes the key's row if it has exactly this stamp. */
    record Removal(Bytes key, RowStamp stamp) {}

    /** The status of each row of a write, in the same order. */
    record CommitResult(List<RowStatus> rows) {
        public boolean hasConflict() {
            return rows.contains(RowStatus.CONFLICT);
        }
    }

    enum RowStatus {
        /** Exactly this row is now stored. */
        STORED,
        /** A row with a higher stamp is stored instead. */
        SUPERSEDED,
        /** The row is not stored, because its place on the disk is damaged. The rest of the write is durable. */
        UNWRITABLE,
        /** A different row with the same stamp is stored. This indicates a bug or damaged data. */
        CONFLICT
    }
}
