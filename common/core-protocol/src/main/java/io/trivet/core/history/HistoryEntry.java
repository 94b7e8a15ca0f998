package io.trivet.core.history;

import io.trivet.core.data.Author;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.lock.LockCodec;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One version of a key, and the change that made it.
 *
 * @param transaction the id of the change's transaction, if it had one
 * @param size the size of the value, even if the state lacks it
 * @param state its {@code writtenAt} is the time of the change. Its fencing number names the version.
 */
public record HistoryEntry(Kind kind, Author author, Optional<OperationId> transaction, int size, KeyState state) {
    public static final int MAX_VALUE_BYTES = 32 << 10;

    /** An upper bound for all fields except the value, its media type and the user. */
    private static final int FIXED_BYTES = 96;

    private static final int MAX_BYTES_PER_CHAR = 3;

    /** Consul's API takes only this form for a held key. Users can write any other media type without that effect. */
    private static final Pattern HELD_IN_CONSUL = Pattern.compile("application/octet-stream(;consul-flags=\\d{1,20})?"
            + ";consul-session=[0-9a-f-]{36}(;consul-behavior=delete)?"
            + "(;consul-lock=\\d{1,18})?(;consul-create=\\d{1,18})?");

    /** Rows store the ordinal. Only append to this list. */
    public enum Kind {
        /** The state before the first recorded change. */
        EARLIER,
        PUT,
        INCREMENT,
        DELETE,
        EXPIRE,
        UNDO
    }

    public static HistoryEntry of(Kind kind, Author author, Optional<OperationId> transaction, KeyState state) {
        int size = state.content().length();
        KeyState plain = state.withoutRecentOperations().withClock(KeyClock.of(state.fencingNumber()));
        boolean keepsValue =
                size <= MAX_VALUE_BYTES && !state.content().mediaType().equals(LockCodec.MEDIA_TYPE);
        return new HistoryEntry(
                kind, author, transaction, size, keepsValue ? plain : plain.withValueBytes(Bytes.EMPTY));
    }

    public static HistoryEntry withoutAuthor(Kind kind, KeyState state) {
        return of(kind, Author.UNKNOWN, Optional.empty(), state);
    }

    public long time() {
        return state.writtenAt();
    }

    public boolean lacksValue() {
        return state.content().length() != size;
    }

    public boolean isLock() {
        return isLock(state);
    }

    /** Whether this is a lock, or a key that a Consul session holds. Consul's fields are part of the media type. */
    public static boolean isLock(KeyState state) {
        String type = state.content().mediaType();
        return type.equals(LockCodec.MEDIA_TYPE) || HELD_IN_CONSUL.matcher(type).matches();
    }

    HistoryEntry withState(KeyState other) {
        return of(kind, author, transaction, other.withWrittenAt(time()));
    }

    HistoryEntry withOrigin(Author other, long time) {
        return new HistoryEntry(kind, other, transaction, size, state.withWrittenAt(time));
    }

    int maxBytes() {
        return FIXED_BYTES
                + state.content().length()
                + state.content().mediaType().length()
                + MAX_BYTES_PER_CHAR * author.user().length();
    }

    void write(ByteWriter out) {
        out.writeByte(kind.ordinal());
        author.write(out);
        out.writeOptional(transaction, ByteWriter::writeOperationId);
        out.writeVarint(size);
        RowCodec.write(out, new Row(state.etag(), state));
    }

    static HistoryEntry read(ByteReader in) {
        Kind[] kinds = Kind.values();
        return new HistoryEntry(
                kinds[in.readByte(kinds.length - 1)],
                Author.read(in),
                in.readOptional(ByteReader::readOperationId),
                in.readVarint(Integer.MAX_VALUE),
                RowCodec.read(in).state());
    }
}
