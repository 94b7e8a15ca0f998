package io.trivet.core.data;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The operations that a row remembers, so that a retry gets the original reply.
 *
 * @param operations oldest first
 * @param newestDroppedId an unknown operation with this id or a lower one may already have been applied
 */
public record RecentOperations(PackedList operations, OperationId newestDroppedId) {
    public static final RecentOperations NONE = new RecentOperations(PackedList.NONE, OperationId.NONE);

    /**
     * At most this many unanswered entries outlast a newer entry: half a row. A failed gateway never reports its
     * entries as answered. They would otherwise fill the row, and two later writes would make every retry too old.
     */
    private static final int MAX_SKIPPED = 25;

    public RecentOperations(List<Entry> operations, OperationId newestDroppedId) {
        this(PackedList.of(operations), newestDroppedId);
    }

    public static RecentOperations droppedUpTo(OperationId id) {
        return new RecentOperations(PackedList.NONE, id);
    }

    public Optional<Entry> find(OperationId id) {
        int index = operations.indexOfId(id);
        return index < 0 ? Optional.empty() : Optional.of(operations.get(index));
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
        for (int i = 0; i < operations.size(); i++) {
            kept.set(i, operations.timeMillis(i) >= cutoffMillis);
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
        PackedList.Builder all = new PackedList.Builder(kept.cardinality() + added.size());
        OperationId dropped = newestDroppedId;
        for (int i = 0; i < operations.size(); i++) {
            if (kept.get(i)) {
                all.add(operations, i);
            } else {
                dropped = OperationId.max(dropped, operations.id(i));
            }
        }
        added.forEach(all::add);
        return new RecentOperations(all.build(), dropped);
    }

    /** A remembered {@link Operation} and its reply. */
    public record Entry(OperationId id, int fingerprint, int gateway, WriteReply reply) {}

    /**
     * A list of entries packed into one array. A hot key has dozens of entries, and every write copies them. As
     * objects, they would take most of a leader's memory. The accessors by index let codecs read fields without
     * allocating.
     */
    public static final class PackedList extends AbstractList<RecentOperations.Entry> implements RandomAccess {
        public static final PackedList NONE = new PackedList(new long[0]);

        private static final WriteReply.Kind[] KINDS = WriteReply.Kind.values();

        // Field offsets within one entry.
        private static final int ID_HIGH = 0;
        private static final int ID_LOW = 1;
        private static final int SOURCE = 2;
        private static final int KIND = 3;
        private static final int BALLOT = 4;
        private static final int STEP = 5;
        private static final int VERSION = 6;
        private static final int COUNTER = 7;
        private static final int FENCING_NUMBER = 8;
        private static final int WIDTH = 9;

        private final long[] words;

        private PackedList(long[] words) {
            this.words = words;
        }

        public static PackedList of(List<Entry> operations) {
            if (operations instanceof PackedList records) {
                return records;
            }
            Builder builder = new Builder(operations.size());
            operations.forEach(builder::add);
            return builder.build();
        }

        @Override
        public int size() {
            return words.length / WIDTH;
        }

        @Override
        public Entry get(int index) {
            RowStamp etag = new RowStamp(new Ballot(ballot(index)), step(index));
            return new Entry(
                    id(index),
                    fingerprint(index),
                    gateway(index),
                    new WriteReply(kind(index), etag, version(index), counter(index), fencingNumber(index)));
        }

        /** Returns -1 if the id is not in the list. */
        int indexOfId(OperationId id) {
            for (int i = 0; i < words.length; i += WIDTH) {
                if (words[i + ID_LOW] == id.low() && words[i + ID_HIGH] == id.high()) {
                    return i / WIDTH;
                }
            }
            return -1;
        }

        /** Returns {@link OperationId#NONE} if the list is empty. */
        OperationId newestId() {
            long high = 0;
            long low = 0;
            for (int i = 0; i < words.length; i += WIDTH) {
                int above = Long.compareUnsigned(words[i + ID_HIGH], high);
                if (above > 0 || above == 0 && Long.compareUnsigned(words[i + ID_LOW], low) > 0) {
                    high = words[i + ID_HIGH];
                    low = words[i + ID_LOW];
                }
            }
            return new OperationId(high, low);
        }

        OperationId id(int index) {
            return new OperationId(idHigh(index), idLow(index));
        }

        long timeMillis(int index) {
            return idHigh(index) >>> 16;
        }

        public long idHigh(int index) {
            return words[index * WIDTH + ID_HIGH];
        }

        public long idLow(int index) {
            return words[index * WIDTH + ID_LOW];
        }

        /** Returns the fingerprint in the high 32 bits and the gateway in the low 32 bits. */
        public long source(int index) {
            return words[index * WIDTH + SOURCE];
        }

        public int fingerprint(int index) {
            return (int) (source(index) >>> Integer.SIZE);
        }

        public int gateway(int index) {
            return (int) source(index);
        }

        public WriteReply.Kind kind(int index) {
            return KINDS[(int) words[index * WIDTH + KIND]];
        }

        /** Returns the bits of the ETag's ballot. */
        public long ballot(int index) {
            return words[index * WIDTH + BALLOT];
        }

        public long step(int index) {
            return words[index * WIDTH + STEP];
        }

        public long version(int index) {
            return words[index * WIDTH + VERSION];
        }

        public long fencingNumber(int index) {
            return words[index * WIDTH + FENCING_NUMBER];
        }

        public long counter(int index) {
            return words[index * WIDTH + COUNTER];
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof PackedList records ? Arrays.equals(words, records.words) : super.equals(other);
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }

        /** Builds a list. For each entry, call {@link #id} and {@link #source}, and finally {@link #reply}. */
        public static final class Builder {
            private long[] words;
            private int length;

            public Builder(int capacity) {
                words = new long[capacity * WIDTH];
            }

            public Builder id(long high, long low) {
                words[length + ID_HIGH] = high;
                words[length + ID_LOW] = low;
                return this;
            }

            public Builder source(int fingerprint, int gateway) {
                words[length + SOURCE] = (long) fingerprint << Integer.SIZE | gateway & 0xFFFF_FFFFL;
                return this;
            }

            public void reply(
                    WriteReply.Kind kind, long ballot, long step, long version, long counter, long fencingNumber) {
                words[length + KIND] = kind.ordinal();
                words[length + BALLOT] = ballot;
                words[length + STEP] = step;
                words[length + VERSION] = version;
                words[length + COUNTER] = counter;
                words[length + FENCING_NUMBER] = fencingNumber;
                length += WIDTH;
            }

            void add(Entry recorded) {
                WriteReply reply = recorded.reply();
                RowStamp etag = reply.etag();
                id(recorded.id().high(), recorded.id().low())
                        .source(recorded.fingerprint(), recorded.gateway())
                        .reply(
                                reply.kind(),
                                etag.ballot().bits(),
                                etag.step(),
                                reply.version(),
                                reply.counter(),
                                reply.fencingNumber());
            }

            void add(PackedList others, int index) {
                System.arraycopy(others.words, index * WIDTH, words, length, WIDTH);
                length += WIDTH;
            }

            public PackedList build() {
                long[] all = length == words.length ? words : Arrays.copyOf(words, length);
                return all.length == 0 ? NONE : new PackedList(all);
            }
        }
    }
}
