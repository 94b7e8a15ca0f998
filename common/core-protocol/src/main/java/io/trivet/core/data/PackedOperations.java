package io.trivet.core.data;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.RecentOperations.Entry;
import io.trivet.core.data.WriteReply.Kind;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A list of remembered operations, in the bytes that messages and PostgreSQL hold. A hot key has dozens of entries,
 * and every write passes them to three replicas. In this form, that is a plain copy.
 *
 * <p>Each entry starts with a byte of flags. They mark the fields that are omitted, because they are zero or equal to
 * those of the previous entry. So {@link #get} must read all earlier entries.
 */
public final class PackedOperations extends AbstractList<Entry> {
    public static final PackedOperations NONE = new PackedOperations(new byte[0], 0, OperationId.NONE);

    private static final int MIN_ENTRY_BYTES = 23;
    private static final int TYPICAL_ENTRY_BYTES = 64;
    private static final int KIND_MASK = 0x0F;
    private static final int SAME_BALLOT = 0x10;
    private static final int SAME_GATEWAY = 0x20;
    private static final int HAS_COUNTER = 0x40;
    private static final int HAS_FENCING_NUMBER = 0x80;

    private final byte[] bytes;
    private final int size;
    private final OperationId newestId;

    private PackedOperations(byte[] bytes, int size, OperationId newestId) {
        this.bytes = bytes;
        this.size = size;
        this.newestId = newestId;
    }

    public static PackedOperations of(List<Entry> operations) {
        Builder builder = NONE.new Builder(operations.size());
        operations.forEach(builder::add);
        return builder.build();
    }

    static PackedOperations read(ByteReader in) {
        int size = in.readCount(MIN_ENTRY_BYTES);
        int start = in.position();
        NewestId newest = new NewestId();
        for (Cursor each = new Cursor(in, size); each.next(); ) {
            newest.include(each.idHigh, each.idLow);
        }
        return size == 0 ? NONE : new PackedOperations(in.copySince(start), size, newest.get());
    }

    void write(ByteWriter out) {
        out.writeVarint(size);
        out.writeRaw(bytes, 0, bytes.length);
    }

    int encodedLength() {
        return bytes.length;
    }

    Cursor cursor() {
        return new Cursor(new ByteReader(bytes), size);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Entry get(int index) {
        Objects.checkIndex(index, size);
        Cursor cursor = cursor();
        while (cursor.index < index) {
            cursor.next();
        }
        return cursor.entry();
    }

    Optional<Entry> find(OperationId id) {
        // Almost every operation is new, and needs no search.
        if (!id.isAbove(newestId)) {
            for (Cursor each = cursor(); each.next(); ) {
                if (each.idLow == id.low() && each.idHigh == id.high()) {
                    return Optional.of(each.entry());
                }
            }
        }
        return Optional.empty();
    }

    /** Returns {@link OperationId#NONE} if the list is empty. */
    OperationId newestId() {
        return newestId;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PackedOperations packed ? Arrays.equals(bytes, packed.bytes) : super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    /** Reads and checks one entry after another, without creating objects. */
    static final class Cursor {
        int index = -1;
        long idHigh;
        long idLow;
        int fingerprint;
        int gateway;
        int kindCode;
        long ballot;
        long step;
        long version;
        long counter;
        long fencingNumber;
        private final ByteReader in;
        private final int size;
        private int start;

        private Cursor(ByteReader in, int size) {
            this.in = in;
            this.size = size;
        }

        boolean next() {
            if (++index >= size) {
                return false;
            }
            start = in.position();
            int flags = in.readByte();
            kindCode = flags & KIND_MASK;
            require(kindCode < RowCodec.REPLY_KIND_COUNT, "unknown reply kind");
            idHigh = in.readFixedLong();
            idLow = in.readFixedLong();
            fingerprint = in.readFixedInt();
            if ((flags & SAME_GATEWAY) == 0) {
                gateway = (int) requireChange(gateway, in.readFixedInt());
            }
            if ((flags & SAME_BALLOT) == 0) {
                ballot = requireChange(ballot, in.readBallot().bits());
            }
            step = in.readVarint();
            version = in.readVarint();
            counter = (flags & HAS_COUNTER) == 0 ? 0 : requireChange(0, in.readVarint());
            fencingNumber = (flags & HAS_FENCING_NUMBER) == 0 ? 0 : requireChange(0, in.readVarint());
            return true;
        }

        private static long requireChange(long implied, long found) {
            require(found != implied, "redundant field of an operation");
            return found;
        }

        OperationId id() {
            return new OperationId(idHigh, idLow);
        }

        Entry entry() {
            Kind kind = RowCodec.replyKind(kindCode);
            RowStamp etag = new RowStamp(new Ballot(ballot), step);
            return new Entry(id(), fingerprint, gateway, new WriteReply(kind, etag, version, counter, fencingNumber));
        }
    }

    /** Builds a list from some entries of this list, followed by new entries. */
    final class Builder {
        private final ByteWriter out;
        private final NewestId newest = new NewestId();
        private int count;
        private int lastKept = -1;
        private int gateway;
        private long ballot;

        Builder(int newEntries) {
            out = new ByteWriter(bytes.length + newEntries * TYPICAL_ENTRY_BYTES);
        }

        /** An entry's bytes stay valid as long as it follows the same entry. */
        void keep(Cursor kept) {
            if (kept.index == lastKept + 1) {
                out.writeRaw(bytes, kept.start, kept.in.position());
                onAdded(kept.idHigh, kept.idLow, kept.gateway, kept.ballot);
            } else {
                add(kept.entry());
            }
            lastKept = kept.index;
        }

        void add(Entry entry) {
            WriteReply reply = entry.reply();
            long entryBallot = reply.etag().ballot().bits();
            out.writeByte(RowCodec.replyKindCode(reply.kind())
                    | (entryBallot == ballot ? SAME_BALLOT : 0)
                    | (entry.gateway() == gateway ? SAME_GATEWAY : 0)
                    | (reply.counter() != 0 ? HAS_COUNTER : 0)
                    | (reply.fencingNumber() != 0 ? HAS_FENCING_NUMBER : 0));
            out.writeOperationId(entry.id());
            out.writeFixed(entry.fingerprint());
            if (entry.gateway() != gateway) {
                out.writeFixed(entry.gateway());
            }
            if (entryBallot != ballot) {
                out.writeFixed(entryBallot);
            }
            out.writeVarint(reply.etag().step());
            out.writeVarint(reply.version());
            if (reply.counter() != 0) {
                out.writeVarint(reply.counter());
            }
            if (reply.fencingNumber() != 0) {
                out.writeVarint(reply.fencingNumber());
            }
            onAdded(entry.id().high(), entry.id().low(), entry.gateway(), entryBallot);
        }

        private void onAdded(long idHigh, long idLow, int entryGateway, long entryBallot) {
            newest.include(idHigh, idLow);
            gateway = entryGateway;
            ballot = entryBallot;
            count++;
        }

        PackedOperations build() {
            return count == 0 ? NONE : new PackedOperations(out.toByteArray(), count, newest.get());
        }
    }

    private static final class NewestId {
        private long high;
        private long low;

        void include(long idHigh, long idLow) {
            int above = Long.compareUnsigned(idHigh, high);
            if (above > 0 || above == 0 && Long.compareUnsigned(idLow, low) > 0) {
                high = idHigh;
                low = idLow;
            }
        }

        OperationId get() {
            return new OperationId(high, low);
        }
    }
}
