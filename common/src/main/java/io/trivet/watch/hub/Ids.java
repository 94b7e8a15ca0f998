package io.trivet.watch.hub;

import io.trivet.core.data.Ballot;
import io.trivet.watch.Position;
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
public final class Ids {
    /** Longer ones would not fit into the header of a request: then there are none, and streams cannot be resumed. */
    static final int LONGEST = 8_000;

    private static final byte FORM = 1;
    private static final int HEAD = 1 + 2 * Integer.BYTES;
    private static final int EACH = 2 * Long.BYTES;
    private static final int MOST_PARTITIONS = 1 << 16;

    private Ids() {}

    /** Empty when it would be too long, or not every partition has a position. */
    static String text(Positions positions) {
        if (!positions.isWhole() || positions.partitions() > MOST_PARTITIONS) {
            return "";
        }
        ByteBuffer bytes = ByteBuffer.allocate(HEAD + EACH * positions.partitions())
                .put(FORM)
                .putInt(positions.cluster())
                .putInt(positions.partitions());
        // All ballots, then all numbers: like beside like takes less room.
        positions
                .each()
                .values()
                .forEach(position -> bytes.putLong(position.ballot().bits()));
        positions.each().values().forEach(position -> bytes.putLong(position.number()));
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(deflated(bytes.array()));
        return text.length() > LONGEST ? "" : text;
    }

    private static byte[] deflated(byte[] bytes) {
        Deflater deflater = new Deflater();
        try {
            deflater.setInput(bytes);
            deflater.finish();
            byte[] out = new byte[bytes.length + HEAD + EACH];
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
    public static Optional<Positions> positions(String text, int partitions) {
        if (text.length() > LONGEST) {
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

    private static Positions read(Inflater inflater, int partitions) throws DataFormatException {
        ByteBuffer head = inflate(inflater, HEAD);
        byte form = head.get();
        int cluster = head.getInt();
        int claimed = head.getInt();
        if (form != FORM || claimed < 1 || claimed > MOST_PARTITIONS) {
            throw new DataFormatException("malformed head");
        }
        if (claimed != partitions) {
            return new Positions(cluster, claimed, Map.of());
        }
        // The spare byte lets the inflater reach the end of its input and verify the checksum.
        ByteBuffer in = inflate(inflater, EACH * partitions + 1);
        if (!inflater.finished() || in.remaining() != EACH * partitions) {
            throw new DataFormatException("wrong length");
        }
        long[] ballots = new long[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            ballots[partition] = in.getLong();
        }
        Map<Integer, Position> each = new TreeMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            each.put(partition, position(ballots[partition], in.getLong()));
        }
        return new Positions(cluster, partitions, each);
    }

    private static Position position(long ballot, long number) {
        if (ballot <= 0 || number < 0) {
            throw new IllegalArgumentException("no id");
        }
        return new Position(new Ballot(ballot), number);
    }
}
