package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.data.ScannedKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** A worker's partitions in memory, with synchronous versions of the {@link ReplicaStorage} operations. */
public final class InMemoryRows {
    private final long seed;
    private final TreeMap<Integer, InMemoryPartition> partitions = new TreeMap<>();

    /** @param seed the digest seed, which must be the same for all replicas */
    public InMemoryRows(long seed) {
        this.seed = seed;
    }

    public InMemoryRows copy() {
        InMemoryRows copy = new InMemoryRows(seed);
        partitions.forEach((number, partition) -> copy.partitions.put(number, partition.copy()));
        return copy;
    }

    public CommitResult apply(ReplicaStorage.Write write) {
        return apply(List.of(write)).get(0);
    }

    /** Applies the writes in order, as one transaction. The results describe the state at its end. */
    public List<CommitResult> apply(List<ReplicaStorage.Write> writes) {
        List<CommitResult> committed = new ArrayList<>(writes.size());
        int rows = 0;
        for (ReplicaStorage.Write write : writes) {
            rows += write.rows().size();
            committed.add(new CommitResult(partition(write.partition()).apply(write)));
        }
        for (int i = 0; i < writes.size() && rows > 1; i++) {
            markSuperseded(writes.get(i), committed.get(i));
        }
        return committed;
    }

    /** Corrects a write's result for rows that later writes in the same transaction replaced. */
    public void markSuperseded(ReplicaStorage.Write write, CommitResult committed) {
        partition(write.partition()).markSuperseded(write, committed.rows());
    }

    public Map<Integer, AcceptorState> recover(IntPredicate which) {
        Map<Integer, AcceptorState> states = new TreeMap<>();
        partitions.forEach((number, partition) -> {
            if (which.test(number) && !partition.acceptorState().equals(AcceptorState.INITIAL)) {
                states.put(number, partition.acceptorState());
            }
        });
        return states;
    }

    public AcceptorState acceptorState(int partition) {
        return stored(partition).map(InMemoryPartition::acceptorState).orElse(AcceptorState.INITIAL);
    }

    public Optional<Row> row(int partition, Bytes key) {
        return stored(partition).flatMap(p -> p.row(key));
    }

    /** Loses or replaces a row as a bad disk does, so the key stays settled. */
    public void damage(int partition, Bytes key, Optional<Row> left) {
        partition(partition).damage(key, left);
    }

    /** Makes a stored row unreadable. A write replaces it, unless it is on a bad page. */
    public void alter(int partition, Bytes key, boolean isOnBadPage) {
        partition(partition).alter(key, isOnBadPage);
    }

    /** Lets writes replace all unreadable rows. */
    public void replaceBadPages() {
        partitions.values().forEach(InMemoryPartition::replaceBadPages);
    }

    public boolean isUnreadable(int partition, Bytes key) {
        return stored(partition).filter(rows -> rows.isUnreadable(key)).isPresent();
    }

    private void requireReadable(int partition, Bytes key) {
        if (isUnreadable(partition, key)) {
            throw new UnreadableRowException(partition, key);
        }
    }

    /** Returns all rows of the partition in key order. */
    public List<Row.Entry> entries(int partition) {
        return stored(partition).map(InMemoryPartition::entries).orElse(List.of());
    }

    public List<Optional<Row>> read(int partition, List<Bytes> keys) {
        List<Optional<Row>> rows = new ArrayList<>(keys.size());
        for (Bytes key : keys) {
            requireReadable(partition, key);
            rows.add(row(partition, key));
        }
        return rows;
    }

    public ReplicaResponse.RangeDigest digest(int partition, Bytes from, int limit) {
        return partition(partition).digest(from, limit);
    }

    public ReplicaResponse.KeyPage listKeys(int partition, KeySelection selection, int limit) {
        return partition(partition).listKeys(selection, limit);
    }

    public ReplicaResponse.RowPage readRange(int partition, Bytes from, int limit) {
        partition(partition).firstKey(from).ifPresent(key -> requireReadable(partition, key));
        return partition(partition).readRange(from, limit);
    }

    public List<Row.Entry> settledRows(int partition) {
        return partition(partition).settledRows();
    }

    public long settle(int partition, long position) {
        return partition(partition).settle(position);
    }

    public List<ReplicaStorage.KeyExpiry> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
        return listKeys(partition, new KeySelection.All(Bytes.EMPTY), Integer.MAX_VALUE).keys().stream()
                .filter(row -> !row.tombstone() && row.dueAt() != KeyState.NEVER)
                .filter(row -> prefixes.stream().anyMatch(row.key()::startsWith))
                .map(row -> new ReplicaStorage.KeyExpiry(row.key(), row.dueAt()))
                .sorted(ReplicaStorage.KeyExpiry.EARLIEST_FIRST)
                .limit(limit)
                .toList();
    }

    public ReplicaStorage.ListPage list(
            List<Integer> led, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
        List<Integer> numbers = Stream.concat(led.stream(), witnessed.stream()).toList();
        List<ScannedKey> all = numbers.stream()
                .flatMap(partition -> listed(partition, span, valueBytes > 0 && led.contains(partition)))
                .sorted(Comparator.comparing(ScannedKey::key, span.order()))
                .toList();
        int count = 0;
        for (long bytes = 0; count < Math.min(limit, all.size()) && (valueBytes == 0 || bytes < valueBytes); count++) {
            ScannedKey item = all.get(count);
            numbers.forEach(partition -> requireReadable(partition, item.key()));
            bytes += item.bytes() - item.key().length();
        }
        return new ReplicaStorage.ListPage(all.subList(0, count), count < all.size());
    }

    private Stream<ScannedKey> listed(int partition, KeySpan span, boolean withValues) {
        return entries(partition).stream()
                .filter(entry -> span.contains(entry.key()))
                .filter(entry -> !isLeftOut(entry.row().state(), span))
                .flatMap(entry -> entry.row().state().intent().isPresent()
                        ? Stream.of(new DoubtfulKey(entry.key()))
                        : span.itemOf(entry.key(), entry.row(), withValues).stream());
    }

    public ReplicaStorage.ListPage listRows(int partition, KeySpan span, int limit) {
        List<ScannedKey> all = entries(partition).stream()
                .filter(entry -> span.contains(entry.key()))
                .limit(limit + 1L)
                .<ScannedKey>map(entry -> entry.row().state().intent().isPresent()
                        ? new DoubtfulKey(entry.key())
                        : ListedKey.withHistory(entry.key(), entry.row().state()))
                .toList();
        List<ScannedKey> page = all.subList(0, Math.min(limit, all.size()));
        page.forEach(item -> requireReadable(partition, item.key()));
        return new ReplicaStorage.ListPage(page, all.size() > limit);
    }

    private static boolean isLeftOut(KeyState state, KeySpan span) {
        return state.isExpired(span.expiryCutoff())
                && state.clock().shared().isEmpty()
                && (!span.withDeleted() || state.history().isEmpty());
    }

    private Optional<InMemoryPartition> stored(int partition) {
        return Optional.ofNullable(partitions.get(partition));
    }

    private InMemoryPartition partition(int partition) {
        return partitions.computeIfAbsent(partition, number -> new InMemoryPartition(seed));
    }
}
