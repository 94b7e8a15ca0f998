package io.trivet.core.watch;

import io.trivet.core.data.Ballot;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Positions as the ids of events: opaque to clients, the same at every gateway, and kept by none. */
public final class WatchCursorCodec {
    /** Longer ones would not fit into the header of a request: then there are none, and streams cannot be resumed. */
    static final int MAX_ID_LENGTH = 8_000;

    private static final byte FORMAT = 1;
    private static final int HEADER_BYTES = 1 + 2 * Integer.BYTES;
    private static final int POSITION_BYTES = 2 * Long.BYTES;
    private static final int MAX_PARTITIONS = 1 << 16;

    private WatchCursorCodec() {}

    /** Empty when it would be too long, or not every partition has a position. */
    static String encode(WatchCursor cursor) {
        if (!cursor.isComplete() || cursor.partitions() > MAX_PARTITIONS) {
            return "";
        }
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + POSITION_BYTES * cursor.partitions())
                .put(FORMAT)
                .putInt(cursor.clusterTag())
                .putInt(cursor.partitions());
        // All ballots, then all numbers: like beside like takes less room.
        cursor.positions()
                .values()
                .forEach(position -> bytes.putLong(position.ballot().bits()));
        cursor.positions().values().forEach(position -> bytes.putLong(position.sequence()));
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(deflate(bytes.array()));
        return text.length() > MAX_ID_LENGTH ? "" : text;
    }

    private static byte[] deflate(byte[] bytes) {
        Deflater deflater = new Deflater();
        try {
            deflater.setInput(bytes);
            deflater.finish();
            byte[] out = new byte[bytes.length + HEADER_BYTES + POSITION_BYTES];
            return Arrays.copyOf(out, deflater.deflate(out));
        } finally {
            deflater.end();
        }
    }

    /**
     * Decodes an id; empty if it is malformed. An id with another number of partitions is returned without positions.
     * Only its head is inflated, because a forged id of 2 KB can claim 65,536 partitions.
     *
     * @param partitions the number of partitions in the cluster map
     */
    public static Optional<WatchCursor> decode(String text, int partitions) {
        if (text.length() > MAX_ID_LENGTH) {
            return Optional.empty();
        }
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(Base64.getUrlDecoder().decode(text));
            return Optional.of(read(inflater, partitions));
        } catch (IllegalArgumentException | DataFormatException | BufferUnderflowException malformed) {
            return Optional.empty();
        } finally {
            inflater.end();
        }
    }

    private static ByteBuffer inflate(Inflater inflater, int maxBytes) throws DataFormatException {
        byte[] out = new byte[maxBytes];
        return ByteBuffer.wrap(out, 0, inflater.inflate(out));
    }

    private static WatchCursor read(Inflater inflater, int partitions) throws DataFormatException {
        ByteBuffer header = inflate(inflater, HEADER_BYTES);
        byte format = header.get();
        int clusterTag = header.getInt();
        int claimed = header.getInt();
        if (format != FORMAT || claimed < 1 || claimed > MAX_PARTITIONS) {
            throw new DataFormatException("malformed head");
        }
        if (claimed != partitions) {
            return new WatchCursor(clusterTag, claimed, Map.of());
        }
        // The spare byte lets the inflater reach the end of its input and verify the checksum.
        ByteBuffer in = inflate(inflater, POSITION_BYTES * partitions + 1);
        if (!inflater.finished() || in.remaining() != POSITION_BYTES * partitions) {
            throw new DataFormatException("wrong length");
        }
        long[] ballots = new long[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            ballots[partition] = in.getLong();
        }
        Map<Integer, WatchPosition> each = new TreeMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            each.put(partition, position(ballots[partition], in.getLong()));
        }
        return new WatchCursor(clusterTag, partitions, each);
    }

    private static WatchPosition position(long ballot, long sequence) {
        if (ballot <= 0 || sequence < 0) {
            throw new IllegalArgumentException("no id");
        }
        return new WatchPosition(new Ballot(ballot), sequence);
    }
}
