package io.trivet.core.codec;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Stamp;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Reads bytes of unknown origin: whatever they are, it throws nothing but {@link IllegalArgumentException}, and it
 * allocates no more than a small multiple of what it was given. Each value has one encoding only.
 */
public final class ByteReader {
    private final byte[] bytes;
    private int position;

    /** Only reads the array; nothing that is returned shares it. */
    public ByteReader(byte[] bytes) {
        this.bytes = bytes;
    }

    public int readByte() {
        require(position < bytes.length, "too short");
        return bytes[position++] & 0xFF;
    }

    public boolean readBoolean() {
        return readByte(1) == 1;
    }

    public int readByte(int max) {
        int value = readByte();
        require(value <= max, "an octet above its limit");
        return value;
    }

    public long readVarint() {
        long value = 0;
        for (int shift = 0; shift < 7 * ByteWriter.MAX_VARINT_BYTES; shift += 7) {
            int octet = readByte();
            value |= (long) (octet & 0x7F) << shift;
            if (octet < 0x80) {
                require(octet != 0 || shift == 0, "a number with superfluous bytes");
                require(octet <= 1 || shift < 63, "a number of more than 64 bits");
                return value;
            }
        }
        throw new IllegalArgumentException("malformed: a number without end");
    }

    public int readVarint(int max) {
        long value = readVarint();
        require(value >= 0 && value <= max, "a number above its limit");
        return (int) value;
    }

    public long readExpiry() {
        long value = readVarint();
        return value == 0 ? Long.MAX_VALUE : value > 0 ? value - 1 : value;
    }

    public int readPartition() {
        return readVarint(Integer.MAX_VALUE) - 1;
    }

    /** How many elements follow, each of them at least so many bytes. */
    public int readCount(int minElementBytes) {
        long count = readVarint();
        require(
                count >= 0 && count <= (bytes.length - position) / minElementBytes,
                "too short for its number of elements");
        return (int) count;
    }

    public long readFixedLong() {
        require(bytes.length - position >= Long.BYTES, "too short");
        long value = (long) ByteWriter.LONGS.get(bytes, position);
        position += Long.BYTES;
        return value;
    }

    public int readFixedInt() {
        require(bytes.length - position >= Integer.BYTES, "too short");
        int value = (int) ByteWriter.INTS.get(bytes, position);
        position += Integer.BYTES;
        return value;
    }

    public Bytes readBytes() {
        return Bytes.of(readByteArray());
    }

    public byte[] readByteArray() {
        int length = readCount(1);
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    public String readString() {
        int length = readCount(1);
        int from = position;
        position += length;
        for (int i = from; i < position; i++) {
            if (bytes[i] < 0) {
                return decodeUtf8(from, length);
            }
        }
        return new String(bytes, from, length, StandardCharsets.ISO_8859_1);
    }

    private String decodeUtf8(int from, int length) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, length))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("malformed: not UTF-8", e);
        }
    }

    public UUID readUuid() {
        return new UUID(readFixedLong(), readFixedLong());
    }

    public OperationId readOperationId() {
        return new OperationId(readFixedLong(), readFixedLong());
    }

    public Ballot readBallot() {
        long bits = readFixedLong();
        require(bits >= 0, "a ballot of more than 63 bits");
        return bits == 0 ? Ballot.NONE : new Ballot(bits);
    }

    public Stamp readStamp() {
        return new Stamp(readBallot(), readVarint());
    }

    public <T> List<T> readList(int minElementBytes, Function<ByteReader, T> element) {
        int count = readCount(minElementBytes);
        List<T> list = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            list.add(element.apply(this));
        }
        return Collections.unmodifiableList(list);
    }

    public <T> Optional<T> readOptional(Function<ByteReader, T> content) {
        return readBoolean() ? Optional.of(content.apply(this)) : Optional.empty();
    }

    public void requireEnd() {
        require(position == bytes.length, "too long");
    }

    /** For what the codecs themselves find wrong. */
    public static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("malformed: " + problem);
        }
    }
}
