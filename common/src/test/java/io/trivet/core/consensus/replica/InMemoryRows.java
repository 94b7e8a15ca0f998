package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** The partitions of a worker in memory: what a {@link ReplicaStorage} does, at once and without its connection. */
public final class InMemoryRows {
    private final long seed;
    private final TreeMap<Integer, InMemoryPartition> partitions = new TreeMap<>();

    /** @param seed of the digests: members whose digests are to be compared have the same */
    public InMemoryRows(long seed) {
        this.seed = seed;
    }

    /** A copy that shares nothing which can change. */
    public InMemoryRows copy() {
        InMemoryRows copy = new InMemoryRows(seed);
        partitions.forEach((number, partition) -> copy.partitions.put(number, partition.copy()));
        return copy;
    }

    public CommitResult apply(ReplicaStorage.Write write) {
        return apply(List.of(write)).get(0);
    }

    /** As one transaction, in this order. What counts as stored is what is stored at its end. */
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

    /** Corrects what was said of a write's rows for what later writes of the same transaction did to them. */
    public void markSuperseded(ReplicaStorage.Write write, CommitResult committed) {
        partition(write.partition()).markSuperseded(write, committed.rows());
    }

    /** What is remembered of those among these partitions that have ever promised or seen a config. */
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

    /** All rows of a partition, in key order. */
    public List<Row.Entry> entries(int partition) {
        return stored(partition).map(InMemoryPartition::entries).orElse(List.of());
    }

    public List<Optional<Row>> read(int partition, List<Bytes> keys) {
        List<Optional<Row>> rows = new ArrayList<>(keys.size());
        for (Bytes key : keys) {
            rows.add(row(partition, key));
        }
        return rows;
    }

    public List<Long> digests(int partition) {
        return partition(partition).digests();
    }

    /** From the very beginning, the empty key included, if {@code after} is empty: a page holds two keys or more. */
    public ReplicaResponse.KeyPage listKeys(int partition, int bucket, Bytes after, int limit) {
        return partition(partition).listKeys(bucket, after, Math.max(2, limit));
    }

    private Optional<InMemoryPartition> stored(int partition) {
        return Optional.ofNullable(partitions.get(partition));
    }

    private InMemoryPartition partition(int partition) {
        return partitions.computeIfAbsent(partition, number -> new InMemoryPartition(seed));
    }
}
