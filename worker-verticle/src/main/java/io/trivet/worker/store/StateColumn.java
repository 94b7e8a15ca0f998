package io.trivet.worker.store;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.StoredHistory;
import io.vertx.core.buffer.Buffer;

/**
 * Encodes the column {@code state}, which has the whole row except the bytes of its value.
 *
 * <p>A row with a history first has a header, and then the state that it would have without the history. The header
 * gives the length, the digest and the due time of that plain state, so that a list can fetch and check it alone.
 */
final class StateColumn {
    /** The first byte is the format. It lets a later release read the rows of an earlier one. */
    private static final int PLAIN = 1;

    private static final int WITH_HISTORY = 2;
    private static final int LENGTH_AT = 1;
    private static final int DIGEST_AT = LENGTH_AT + Integer.BYTES;
    private static final int DUE_AT = DIGEST_AT + Long.BYTES;
    private static final int HEADER_BYTES = DUE_AT + Long.BYTES;

    static final String HAS_HISTORY = "(get_byte(substring(r.state for 1), 0) = " + WITH_HISTORY + ")";

    // The columns that the row r would have without its history. The mask keeps a damaged length within bounds.
    static final String PLAIN_DIGEST = plain("digest", number(DIGEST_AT, Long.BYTES));
    static final String PLAIN_DUE_AT = plain("due_at", number(DUE_AT, Long.BYTES));
    static final String PLAIN_STATE = plain(
            "state",
            "substring(r.state from %d for (%s & x'3fffffff'::int)::int)"
                    .formatted(HEADER_BYTES + 1, number(LENGTH_AT, Integer.BYTES)));

    static final String HISTORY_BYTES = "case when %s then greatest(0, octet_length(r.state) - %d - %s) else 0 end"
            .formatted(HAS_HISTORY, HEADER_BYTES, number(LENGTH_AT, Integer.BYTES));

    private StateColumn() {}

    private static String plain(String column, String fromHeader) {
        return "case when %s then %s else r.%s end".formatted(HAS_HISTORY, fromHeader, column);
    }

    private static String number(int offset, int bytes) {
        return "('x' || encode(substring(r.state from %d for %d), 'hex'))::bit(%d)::bigint"
                .formatted(offset + 1, bytes, Byte.SIZE * bytes);
    }

    /** @param out a buffer that this method may overwrite */
    static Buffer encode(Bytes key, Row row, ByteWriter out) {
        KeyState plain = row.state().withHistory(StoredHistory.NONE);
        out.truncate(0);
        out.writeByte(PLAIN);
        RowCodec.write(out, new Row(row.stamp(), plain.withValueBytes(Bytes.EMPTY)));
        Buffer column = Buffer.buffer(HEADER_BYTES + out.length());
        if (!row.state().history().isEmpty()) {
            long digest = RowDigest.of(key, new Row(row.stamp(), plain), RowColumns.DIGEST_SEED);
            column.appendByte((byte) WITH_HISTORY)
                    .appendInt(out.length())
                    .appendLong(digest)
                    .appendLong(plain.dueAt());
            row.state().history().write(out);
        }
        return column.appendBytes(out.backingArray(), 0, out.length());
    }

    static Row decode(Buffer column) {
        boolean hasHistory = column.length() > HEADER_BYTES && column.getByte(0) == WITH_HISTORY;
        ByteReader in = new ByteReader(column.getBytes(hasHistory ? HEADER_BYTES : 0, column.length()));
        ByteReader.require(in.readByte() == PLAIN, "unknown format of a stored row");
        Row plain = RowCodec.read(in);
        Row row = hasHistory ? new Row(plain.stamp(), plain.state().withHistory(StoredHistory.read(in))) : plain;
        in.requireEnd();
        return row;
    }

    /** The row's digest does not cover the header. Without this check, damage there would break lists for good. */
    static boolean hasValidHeader(Bytes key, Row row, Buffer column) {
        return row.state().history().isEmpty()
                || encode(key, row, new ByteWriter()).equals(column);
    }
}
