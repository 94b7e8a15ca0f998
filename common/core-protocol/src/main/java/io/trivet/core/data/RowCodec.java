package io.trivet.core.data;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.WriteReply.Kind;
import java.util.List;

/**
 * Encodes rows for messages, the key cache and PostgreSQL.
 *
 * <p>A row starts with a byte of flags. The flags mark fields that have their usual value and are omitted.
 */
public final class RowCodec {
    // Rows
    public static final int MIN_BYTES = 15;

    private static final int HAS_VALUE = 1;
    private static final int ETAG_IS_STAMP = 2;
    private static final int HAS_FENCING_NUMBER = 4;
    public static final int IS_SHARED = 8;
    private static final int HAS_TRANSACTIONS = 16;
    private static final int HAS_HISTORY = 32;
    private static final int ROW_FLAGS = HAS_VALUE | ETAG_IS_STAMP | HAS_FENCING_NUMBER | IS_SHARED | HAS_HISTORY;

    // Recent operations
    /** The index is the code that databases store. Only append to this list. */
    private static final List<Kind> REPLY_KINDS = List.of(
            Kind.CREATED,
            Kind.REPLACED,
            Kind.DELETED,
            Kind.TOUCHED,
            Kind.ABSENT,
            Kind.PRECONDITION_FAILED,
            Kind.VERSION_CONFLICT,
            Kind.NOT_A_NUMBER,
            Kind.ANOTHER_REQUEST,
            Kind.LIMIT_EXCEEDED,
            Kind.LOCK_BUSY,
            Kind.LOCK_FULL,
            Kind.NO_SUCH_LEASE,
            Kind.NOT_A_LOCK,
            Kind.NOT_AT_HOME);

    static final int REPLY_KIND_COUNT = REPLY_KINDS.size();

    /** Enough for all fields of an ordinary row except its value and its recent operations. */
    private static final int FIXED_FIELD_BYTES = 128;

    private RowCodec() {}

    // ---------------------------------------------------------------- rows

    /** Packs a row into one array, which takes less memory than the row's many small objects. */
    public static byte[] pack(Row row) {
        ByteWriter out = new ByteWriter(FIXED_FIELD_BYTES
                + row.state().recent().operations().encodedLength()
                + row.state().transactions().decisions().operations().encodedLength()
                + row.state().variableBytes());
        write(out, row);
        return out.toByteArray();
    }

    /** Ignores any bytes that follow the row. */
    public static Row unpack(byte[] packed) {
        return read(new ByteReader(packed));
    }

    public static void writeEntry(ByteWriter out, Row.Entry entry) {
        out.writeBytes(entry.key());
        write(out, entry.row());
    }

    public static Row.Entry readEntry(ByteReader in) {
        return new Row.Entry(in.readBytes(), read(in));
    }

    public static void write(ByteWriter out, Row row) {
        KeyState state = row.state();
        boolean etagIsStamp = state.etag().equals(row.stamp());
        int clock = clockFlags(state.clock());
        boolean hasTransactions = !state.transactions().isEmpty();
        out.writeByte((state.isPresent() ? HAS_VALUE : 0)
                | (etagIsStamp ? ETAG_IS_STAMP : 0)
                | clock
                | (state.history().isEmpty() ? 0 : HAS_HISTORY)
                | (hasTransactions ? HAS_TRANSACTIONS : 0));
        out.writeStamp(row.stamp());
        if (!etagIsStamp) {
            out.writeStamp(state.etag());
        }
        out.writeVarint(state.version());
        out.writeExpiry(state.expiresAt());
        out.writeVarint(state.writtenAt());
        writeClock(out, state.clock(), clock);
        writeRecent(out, state.recent());
        if (hasTransactions) {
            writeTransactions(out, state.transactions());
        }
        if (state.content() instanceof KeyState.Content.Value value) {
            out.writeString(value.mediaType());
            out.writeBytes(value.bytes());
        }
        if (!state.history().isEmpty()) {
            state.history().write(out);
        }
    }

    public static Row read(ByteReader in) {
        return read(in, in.readByte(ROW_FLAGS | HAS_TRANSACTIONS));
    }

    /** An intent within an intent could overflow the stack. */
    static Row readWithoutTransactions(ByteReader in) {
        int flags = in.readByte(ROW_FLAGS);
        require((flags & HAS_TRANSACTIONS) == 0, "an intent within an intent");
        return read(in, flags);
    }

    private static Row read(ByteReader in, int flags) {
        RowStamp stamp = in.readStamp();
        RowStamp etag = (flags & ETAG_IS_STAMP) != 0 ? stamp : readEtag(in, stamp);
        long version = in.readVarint();
        long expiresAt = in.readExpiry();
        long writtenAt = in.readVarint();
        KeyClock clock = readClock(in, flags & (HAS_FENCING_NUMBER | IS_SHARED));
        RecentOperations recent = readRecent(in);
        IntentAndDecisions transactions =
                (flags & HAS_TRANSACTIONS) != 0 ? readTransactions(in) : IntentAndDecisions.NONE;
        KeyState.Content content = (flags & HAS_VALUE) != 0 ? readValue(in) : KeyState.Content.TOMBSTONE;
        StoredHistory history = (flags & HAS_HISTORY) != 0 ? StoredHistory.read(in) : StoredHistory.NONE;
        return new Row(
                stamp,
                new KeyState(content, etag, version, expiresAt, writtenAt, clock, recent, transactions, history));
    }

    private static void writeTransactions(ByteWriter out, IntentAndDecisions transactions) {
        writeRecent(out, transactions.decisions());
        out.writeOptional(transactions.intent(), IntentCodec::write);
    }

    private static IntentAndDecisions readTransactions(ByteReader in) {
        RecentOperations decisions = readRecent(in);
        IntentAndDecisions transactions = new IntentAndDecisions(in.readOptional(IntentCodec::read), decisions);
        require(!transactions.isEmpty(), "redundant transaction state");
        return transactions;
    }

    private static RowStamp readEtag(ByteReader in, RowStamp stamp) {
        RowStamp etag = in.readStamp();
        require(!etag.equals(stamp), "redundant ETag");
        return etag;
    }

    private static KeyState.Content readValue(ByteReader in) {
        String type = in.readString();
        Bytes bytes = in.readBytes();
        return new KeyState.Content.Value(bytes, type);
    }

    private static int clockFlags(KeyClock clock) {
        return (clock.fencingNumber() == 0 ? 0 : HAS_FENCING_NUMBER)
                | (clock.shared().isEmpty() ? 0 : IS_SHARED);
    }

    private static void writeClock(ByteWriter out, KeyClock clock, int flags) {
        if ((flags & HAS_FENCING_NUMBER) != 0) {
            out.writeVarint(clock.fencingNumber());
        }
        if ((flags & IS_SHARED) != 0) {
            out.writeBytes(clock.shared());
        }
    }

    private static KeyClock readClock(ByteReader in, int flags) {
        KeyClock clock = new KeyClock(
                (flags & HAS_FENCING_NUMBER) != 0 ? in.readVarint() : 0,
                (flags & IS_SHARED) != 0 ? in.readBytes() : Bytes.EMPTY);
        require(clockFlags(clock) == flags, "redundant clock");
        return clock;
    }

    // ---------------------------------------------------------------- recent operations

    private static void writeRecent(ByteWriter out, RecentOperations recent) {
        boolean dropped = !recent.newestDroppedId().equals(OperationId.NONE);
        out.writeBoolean(dropped);
        if (dropped) {
            out.writeOperationId(recent.newestDroppedId());
        }
        recent.operations().write(out);
    }

    private static RecentOperations readRecent(ByteReader in) {
        boolean hasDropped = in.readBoolean();
        OperationId dropped = hasDropped ? in.readOperationId() : OperationId.NONE;
        require(hasDropped != dropped.equals(OperationId.NONE), "redundant empty operation id");
        return new RecentOperations(PackedOperations.read(in), dropped);
    }

    public static int replyKindCode(Kind kind) {
        return REPLY_KINDS.indexOf(kind);
    }

    public static Kind replyKind(int code) {
        require(code < REPLY_KINDS.size(), "unknown reply kind");
        return REPLY_KINDS.get(code);
    }
}
