package io.trivet.worker.store;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;

/**
 * The bytes of one record in the table {@code log}.
 *
 * <p>Most bytes of a hot key's row are its recent operations, and a write changes only the first and the last of them.
 * So a row is stored as a head, a range of the key's previous row in the log, and a tail.
 */
final class LogRecord {

    /** The first byte. If you change this format or that of {@link RowCodec#pack}, keep reading the old format. */
    private static final int FORMAT = 1;

    /** The search for shared bytes starts behind a row's fixed fields and its first operation. */
    private static final int SEARCH_START = 96;

    private static final int MAX_SHIFT = 256;
    private static final int MIN_SHARED_BYTES = 32;

    private final ByteWriter out = new ByteWriter();

    /** @param previousLength 0 if the log has no previous row of this key */
    void add(RowColumns.PrimaryKey key, byte[] packed, byte[] previous, int previousLength) {
        if (isEmpty()) {
            out.writeByte(FORMAT);
        }
        out.writePartition(key.partition());
        out.writeVarint(key.generation());
        out.writeBytes(key.key());
        int lastStart = Math.min(SEARCH_START + MAX_SHIFT, previousLength - MIN_SHARED_BYTES);
        // The fixed fields can grow by a few bytes, and dropped operations shift the others to the front.
        for (int from = SEARCH_START - 2; from <= lastStart && packed.length > SEARCH_START; from++) {
            int shared = packed[SEARCH_START] == previous[from]
                    ? Arrays.mismatch(packed, SEARCH_START, packed.length, previous, from, previousLength)
                    : 0;
            if (shared >= MIN_SHARED_BYTES) {
                writeRow(packed, SEARCH_START, from, shared);
                return;
            }
        }
        writeRow(packed, 0, 0, 0);
    }

    private void writeRow(byte[] packed, int headLength, int sharedFrom, int sharedLength) {
        out.writeBytes(packed, 0, headLength);
        out.writeVarint(sharedFrom);
        out.writeVarint(sharedLength);
        out.writeBytes(packed, headLength + sharedLength, packed.length);
    }

    boolean isEmpty() {
        return out.length() == 0;
    }

    int length() {
        return out.length();
    }

    Buffer toBuffer() {
        return Buffer.buffer(out.length()).appendBytes(out.backingArray(), 0, out.length());
    }

    /**
     * Applies a record to the packed rows of all earlier records.
     *
     * @throws IllegalArgumentException if the record is malformed, or refers to a missing row
     */
    static void replay(byte[] record, Map<RowColumns.PrimaryKey, byte[]> rows) {
        ByteReader in = new ByteReader(record);
        ByteReader.require(in.readByte() == FORMAT, "unknown format of a log record");
        while (in.position() < record.length) {
            RowColumns.PrimaryKey key =
                    new RowColumns.PrimaryKey(in.readPartition(), in.readVarint(Integer.MAX_VALUE), in.readBytes());
            byte[] previous = rows.getOrDefault(key, Bytes.EMPTY.array());
            byte[] head = in.readByteArray();
            int sharedFrom = in.readVarint(previous.length);
            int sharedLength = in.readVarint(previous.length - sharedFrom);
            byte[] tail = in.readByteArray();
            ByteBuffer row = ByteBuffer.allocate(head.length + sharedLength + tail.length);
            rows.put(
                    key,
                    row.put(head)
                            .put(previous, sharedFrom, sharedLength)
                            .put(tail)
                            .array());
        }
    }
}
