package io.trivet.core.watch;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * A watcher's position in the partitions of its {@link WatchScope}. Clients see it as an opaque event id, with which
 * they can resume at any gateway. Gateways store no cursors.
 *
 * @param clusterTag differs between clusters, and changes with each recovery from quorum loss
 * @param partitions the number of partitions in the cluster
 * @param positions by partition; of all partitions, of the one partition of a group, or empty
 */
public record WatchCursor(int clusterTag, int partitions, Map<Integer, WatchPosition> positions) {
    /** A longer id would not fit into a request header. Such streams have no ids and cannot be resumed. */
    private static final int MAX_ID_LENGTH = 8_000;

    private static final byte FORMAT = 3;

    /** The format, the tag, the number of partitions, the first partition, and the number of positions. */
    private static final int HEADER_BYTES = 1 + 4 * Integer.BYTES;

    private static final int POSITION_BYTES = 2 * Long.BYTES;

    public WatchCursor {
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    boolean isComplete() {
        return positions.size() == partitions;
    }

    /** A watcher whose cursor does not belong to the current map cannot resume, and gets a reset. */
    boolean belongsTo(ClusterMap map) {
        return clusterTag == tagOf(map) && partitions == map.partitions().size();
    }

    /** A recovery changes the tag, because older cursors may cover changes that were lost. */
    static int tagOf(ClusterMap map) {
        return map.clusterId().hashCode() ^ Long.hashCode(map.recoveredInVersion());
    }

    /** Returns the event id, or an empty string if it would be too long or positions are missing. */
    String encode() {
        if (!isComplete() && positions.size() != 1) {
            return "";
        }
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + POSITION_BYTES * positions.size())
                .put(FORMAT)
                .putInt(clusterTag)
                .putInt(partitions)
                .putInt(Collections.min(positions.keySet()))
                .putInt(positions.size());
        // Grouping the ballots and the sequence numbers compresses better.
        positions.values().forEach(position -> bytes.putLong(position.ballot().bits()));
        positions.values().forEach(position -> bytes.putLong(position.sequence()));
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
     * Decodes an event id, or returns empty if it is malformed. An id of another format or partition count yields a
     * cursor without positions, so its watcher gets a reset.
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
        if (claimed < 1 || claimed > ClusterMap.MAX_PARTITIONS) {
            throw new DataFormatException("malformed header");
        }
        if (format != FORMAT || claimed != partitions) {
            return new WatchCursor(clusterTag, claimed, Map.of());
        }
        int first = header.getInt();
        int count = header.getInt();
        if (first < 0 || count < 1 || count > partitions - first) {
            throw new DataFormatException("unknown partitions");
        }
        // The spare byte lets the inflater reach the end of its input and verify the checksum.
        ByteBuffer in = inflate(inflater, POSITION_BYTES * count + 1);
        if (!inflater.finished() || in.remaining() != POSITION_BYTES * count) {
            throw new DataFormatException("wrong length");
        }
        Map<Integer, WatchPosition> positions = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            positions.put(first + i, position(in.getLong(i * Long.BYTES), in.getLong((count + i) * Long.BYTES)));
        }
        return new WatchCursor(clusterTag, partitions, positions);
    }

    private static WatchPosition position(long ballot, long sequence) {
        if (ballot <= 0 || sequence < 0) {
            throw new IllegalArgumentException("invalid position");
        }
        return new WatchPosition(new Ballot(ballot), sequence);
    }
}
