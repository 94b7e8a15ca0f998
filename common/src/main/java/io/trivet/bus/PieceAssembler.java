package io.trivet.bus;

import io.trivet.bus.DeskCounters.Count;
import io.trivet.core.Scheduler;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Puts the {@link Piece}s that arrive at one desk together. A parcel that lacks a piece or finds no memory is lost. */
final class PieceAssembler {
    private static final int MAX_PARCELS = 1_024;

    private final MemoryBudget memory;
    private final Scheduler timing;
    private final DeskCounters counters;
    private final Map<Id, Assembly> unfinished = new HashMap<>();

    private record Id(String from, long parcel, int total) {}

    /** @param bytes empty if there was no memory; the entry then keeps later pieces from starting the parcel again */
    private record Assembly(Optional<byte[]> bytes, BitSet arrived, Cancellable expiry) {}

    PieceAssembler(MemoryBudget memory, Scheduler timing, DeskCounters counters) {
        this.memory = memory;
        this.timing = timing;
        this.counters = counters;
    }

    /** Returns the parcel if this piece completes it. */
    Optional<byte[]> add(Piece piece) {
        Id id = new Id(piece.from(), piece.parcel(), piece.total());
        if (unfinished.size() >= MAX_PARCELS && !unfinished.containsKey(id)) {
            return Optional.empty();
        }
        Assembly assembly = unfinished.computeIfAbsent(id, this::start);
        assembly.bytes.ifPresent(
                whole -> System.arraycopy(piece.bytes(), 0, whole, piece.index() * Piece.SIZE, piece.bytes().length));
        assembly.arrived.set(piece.index());
        if (assembly.arrived.cardinality() < Piece.count(id.total)) {
            return Optional.empty();
        }
        assembly.expiry.cancel();
        remove(id);
        return assembly.bytes;
    }

    private Assembly start(Id id) {
        boolean fits = memory.tryReserve(id.total, Priority.TRANSFER);
        if (!fits) {
            counters.add(Count.DROPPED);
        }
        return new Assembly(
                fits ? Optional.of(new byte[id.total]) : Optional.empty(),
                new BitSet(),
                timing.schedule(SendQueue.TIME_LIMIT, () -> remove(id)));
    }

    private void remove(Id id) {
        unfinished.remove(id).bytes.ifPresent(whole -> memory.release(whole.length));
    }
}
