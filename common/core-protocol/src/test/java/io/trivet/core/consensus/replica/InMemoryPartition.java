package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.RowStamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** One partition of {@link InMemoryRows}. */
final class InMemoryPartition {
    private final long seed;
    private final TreeMap<Bytes, Slot> slots;
    private AcceptorState acceptorState;
    private List<Long> digests = List.of();

    InMemoryPartition(long seed) {
        this(seed, new TreeMap<>(), AcceptorState.INITIAL);
    }

    private InMemoryPartition(long seed, TreeMap<Bytes, Slot> slots, AcceptorState acceptorState) {
        this.seed = seed;
        this.slots = slots;
        this.acceptorState = acceptorState;
    }

    InMemoryPartition copy() {
        InMemoryPartition copy = new InMemoryPartition(seed, new TreeMap<>(slots), acceptorState);
        copy.digests = digests;
        return copy;
    }

    AcceptorState acceptorState() {
        return acceptorState;
    }

    Optional<Row> row(Bytes key) {
        return Optional.ofNullable(slots.get(key)).map(slot -> slot.row);
    }

    List<Row.Entry> entries() {
        List<Row.Entry> entries = new ArrayList<>(slots.size());
        slots.forEach((key, slot) -> entries.add(new Row.Entry(key, slot.row)));
        return entries;
    }

    List<RowStatus> apply(ReplicaStorage.Write write) {
        acceptorState = write.acceptorState().orElse(acceptorState);
        if (write.clearRows()) {
            slots.clear();
            digests = List.of();
        }
        List<RowStatus> stored = new ArrayList<>(write.rows().size());
        for (Row.Entry entry : write.rows()) {
            stored.add(store(entry.key(), entry.row()));
        }
        write.removal().ifPresent(removal -> remove(removal.key(), removal.stamp()));
        return stored;
    }

    private RowStatus store(Bytes key, Row row) {
        Slot old = slots.get(key);
        int order = old == null ? 1 : row.stamp().compareTo(old.row.stamp());
        if (order > 0) {
            slots.put(key, new Slot(row));
            digests = List.of();
            return RowStatus.STORED;
        }
        return order < 0 ? RowStatus.SUPERSEDED : row.equals(old.row) ? RowStatus.STORED : RowStatus.CONFLICT;
    }

    private void remove(Bytes key, RowStamp stamp) {
        Slot slot = slots.get(key);
        if (slot != null && slot.row.stamp().equals(stamp)) {
            slots.remove(key);
            digests = List.of();
        }
    }

    /** A row does not count as stored if a later write in the same transaction replaced it. */
    void markSuperseded(ReplicaStorage.Write write, List<RowStatus> stored) {
        for (int i = 0; i < stored.size(); i++) {
            Row.Entry entry = write.rows().get(i);
            if (stored.get(i) == RowStatus.STORED
                    && !holds(entry.key(), entry.row().stamp())) {
                stored.set(i, RowStatus.SUPERSEDED);
            }
        }
    }

    private boolean holds(Bytes key, RowStamp stamp) {
        Slot slot = slots.get(key);
        return slot != null && slot.row.stamp().equals(stamp);
    }

    /** Cached until a row changes. */
    List<Long> digests() {
        if (digests.isEmpty()) {
            Long[] buckets = new Long[RowDigest.BUCKETS];
            Arrays.fill(buckets, 0L);
            slots.forEach((key, slot) -> buckets[slot.bucket(key)] ^= slot.digest(key, seed));
            digests = List.of(buckets);
        }
        return digests;
    }

    ReplicaResponse.KeyPage listKeys(int bucket, Bytes after, int limit) {
        List<ReplicaResponse.RowSummary> keys = new ArrayList<>();
        for (Map.Entry<Bytes, Slot> entry : from(after).entrySet()) {
            Slot slot = entry.getValue();
            if (bucket < 0 || slot.bucket(entry.getKey()) == bucket) {
                if (keys.size() == limit) {
                    return new ReplicaResponse.KeyPage(Collections.unmodifiableList(keys), true);
                }
                keys.add(ReplicaResponse.RowSummary.of(entry.getKey(), slot.row));
            }
        }
        return new ReplicaResponse.KeyPage(Collections.unmodifiableList(keys), false);
    }

    private NavigableMap<Bytes, Slot> from(Bytes after) {
        return after.isEmpty() ? slots : slots.tailMap(after, false);
    }

    /** A row with its lazily computed digest and bucket. Copies of a partition share their slots. */
    private static final class Slot {
        private static final int NOT_COMPUTED = -1;

        private final Row row;
        private long digest;
        private int bucket = NOT_COMPUTED;

        Slot(Row row) {
            this.row = row;
        }

        int bucket(Bytes key) {
            if (bucket == NOT_COMPUTED) {
                bucket = RowDigest.bucket(key);
            }
            return bucket;
        }

        long digest(Bytes key, long seed) {
            if (digest == 0) {
                digest = RowDigest.of(key, row, seed);
            }
            return digest;
        }
    }
}
