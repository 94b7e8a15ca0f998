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
 * The operations that a row remembers, oldest first, and the newest id that it has dropped: whatever is not newer than
 * that may have been applied already.
 */
public record RecentOperations(PackedList operations, OperationId newestDroppedId) {
    public static final RecentOperations NONE = new RecentOperations(PackedList.NONE, OperationId.NONE);

    public RecentOperations(List<Entry> operations, OperationId newestDroppedId) {
        this(PackedList.of(operations), newestDroppedId);
    }

    /** Nothing remembered, but all ids up to this one taken as dropped. */
    public static RecentOperations droppedUpTo(OperationId id) {
        return new RecentOperations(PackedList.NONE, id);
    }

    public Optional<Entry> find(OperationId id) {
        int index = operations.indexOfId(id);
        return index < 0 ? Optional.empty() : Optional.of(operations.get(index));
    }

    /** The newest id that the row knows of: kept, declined or dropped. */
    public OperationId newestId() {
        return OperationId.max(newestDroppedId, operations.newestId());
    }

    /**
     * With these added, and within the limits again. What is older than the horizon goes; then, while there are more
     * than {@code most}, those that {@code answered} says nobody will ask for, then the oldest. The new ones stay.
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

    /** Drops the oldest of these, no more than there are too many; returns how many that still are. */
    private static int drop(BitSet kept, int excess, IntPredicate droppable) {
        int left = excess;
        for (int i = kept.nextSetBit(0); i >= 0 && left > 0; i = kept.nextSetBit(i + 1)) {
            if (droppable.test(i)) {
                kept.clear(i);
                left--;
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

    /**
     * An operation that a row remembers, with what was answered.
     *
     * @param fingerprint a hash of the request, which tells a retry from another request under the same id
     * @param gateway the gateway session that made the id
     */
    public record Entry(OperationId id, int fingerprint, int gateway, WriteReply reply) {}

    /**
     * Operations that a row remembers, oldest first, as numbers in one array. A key that is written often has dozens of
     * them, which each member reads, compares and stores with each write: as objects they were most of what a leader keeps
     * in memory, and all over it.
     */
    public static final class PackedList extends AbstractList<RecentOperations.Entry> implements RandomAccess {
        public static final PackedList NONE = new PackedList(new long[0]);

        private static final WriteReply.Kind[] KINDS = WriteReply.Kind.values();

        // What each has, in this order.
        private static final int ID_HIGH = 0;
        private static final int ID_LOW = 1;
        private static final int SOURCE = 2;
        private static final int KIND = 3;
        private static final int BALLOT = 4;
        private static final int STEP = 5;
        private static final int VERSION = 6;
        private static final int COUNTER = 7;
        private static final int WIDTH = 8;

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
            Stamp etag = new Stamp(new Ballot(ballot(index)), step(index));
            return new Entry(
                    id(index),
                    fingerprint(index),
                    gateway(index),
                    new WriteReply(kind(index), etag, version(index), counter(index)));
        }

        /** Where this id is; -1 when it is not here. */
        int indexOfId(OperationId id) {
            for (int i = 0; i < words.length; i += WIDTH) {
                if (words[i + ID_LOW] == id.low() && words[i + ID_HIGH] == id.high()) {
                    return i / WIDTH;
                }
            }
            return -1;
        }

        /** The newest id, {@link OperationId#NONE} where there is none. */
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

        // ---------------------------------------------------------------- one of them, without making objects

        OperationId id(int index) {
            return new OperationId(idHigh(index), idLow(index));
        }

        /** When its id was made. */
        long timeMillis(int index) {
            return idHigh(index) >>> 16;
        }

        public long idHigh(int index) {
            return words[index * WIDTH + ID_HIGH];
        }

        public long idLow(int index) {
            return words[index * WIDTH + ID_LOW];
        }

        /** The fingerprint in the high half, the gateway in the low one. */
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

        /** The bits of the ETag's ballot. */
        public long ballot(int index) {
            return words[index * WIDTH + BALLOT];
        }

        public long step(int index) {
            return words[index * WIDTH + STEP];
        }

        public long version(int index) {
            return words[index * WIDTH + VERSION];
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

        /** Puts some together. */
        public static final class Builder {
            private long[] words;
            private int length;

            /** @param capacity how many there may be */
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

            /** The last that is said of an operation. */
            public void reply(WriteReply.Kind kind, long ballot, long step, long version, long counter) {
                words[length + KIND] = kind.ordinal();
                words[length + BALLOT] = ballot;
                words[length + STEP] = step;
                words[length + VERSION] = version;
                words[length + COUNTER] = counter;
                length += WIDTH;
            }

            void add(Entry recorded) {
                WriteReply reply = recorded.reply();
                Stamp etag = reply.etag();
                id(recorded.id().high(), recorded.id().low())
                        .source(recorded.fingerprint(), recorded.gateway())
                        .reply(reply.kind(), etag.ballot().bits(), etag.step(), reply.version(), reply.counter());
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
