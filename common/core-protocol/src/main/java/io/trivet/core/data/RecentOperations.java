package io.trivet.core.data;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The operations that a row remembers, so that a retry gets the original reply.
 *
 * @param operations oldest first
 * @param newestDroppedId an unknown operation with this id or a lower one may already have been applied
 */
public record RecentOperations(PackedOperations operations, OperationId newestDroppedId) {
    public static final RecentOperations NONE = new RecentOperations(PackedOperations.NONE, OperationId.NONE);

    /**
     * At most this many unanswered entries outlast a newer entry: half a row. A failed gateway never reports its
     * entries as answered. They would otherwise fill the row, and two later writes would make every retry too old.
     */
    private static final int MAX_SKIPPED = 25;

    public RecentOperations(List<Entry> operations, OperationId newestDroppedId) {
        this(PackedOperations.of(operations), newestDroppedId);
    }

    public static RecentOperations droppedUpTo(OperationId id) {
        return new RecentOperations(PackedOperations.NONE, id);
    }

    public Optional<Entry> find(OperationId id) {
        return operations.find(id);
    }

    /** Returns the newest id, whether it is still remembered or already dropped. */
    public OperationId newestId() {
        return OperationId.max(newestDroppedId, operations.newestId());
    }

    /**
     * Adds entries and drops existing ones that are older than the cutoff. If there are still too many, drops answered
     * entries first and then the oldest. The added entries are always kept.
     */
    public RecentOperations with(List<Entry> added, int maxEntries, long cutoffMillis, Predicate<Entry> answered) {
        BitSet kept = new BitSet(operations.size());
        kept.set(0, operations.size());
        for (PackedOperations.Cursor each = operations.cursor(); each.next(); ) {
            if (each.id().timeMillis() < cutoffMillis) {
                kept.clear(each.index);
            }
        }
        int excess = kept.cardinality() + added.size() - maxEntries;
        excess = drop(kept, excess, i -> answered.test(operations.get(i)));
        drop(kept, excess, i -> true);
        return with(added, kept);
    }

    /** Drops up to {@code excess} entries, oldest first, and returns the remaining excess. */
    private static int drop(BitSet kept, int excess, IntPredicate droppable) {
        int left = excess;
        int skipped = 0;
        for (int i = kept.nextSetBit(0); i >= 0 && left > 0 && skipped <= MAX_SKIPPED; i = kept.nextSetBit(i + 1)) {
            if (droppable.test(i)) {
                kept.clear(i);
                left--;
            } else {
                skipped++;
            }
        }
        return left;
    }

    private RecentOperations with(List<Entry> added, BitSet kept) {
        PackedOperations.Builder all = operations.new Builder(added.size());
        OperationId dropped = newestDroppedId;
        for (PackedOperations.Cursor each = operations.cursor(); each.next(); ) {
            if (kept.get(each.index)) {
                all.keep(each);
            } else {
                dropped = OperationId.max(dropped, each.id());
            }
        }
        added.forEach(all::add);
        return new RecentOperations(all.build(), dropped);
    }

    /** A remembered {@link Operation} and its reply. */
    public record Entry(OperationId id, int fingerprint, int gateway, WriteReply reply) {}
}
