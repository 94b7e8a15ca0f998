package io.trivet.core.data;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * Reads untrusted bytes. Malformed input causes only an {@link IllegalArgumentException}, and the reader allocates at
 * most a small multiple of the input size.
 *
 * <p>Each value has exactly one valid encoding, so equal values have equal bytes.
 */
public final class ByteReader {
    private final byte[] bytes;
    private int position;
    private int elementsLeft = Integer.MAX_VALUE;

    /** The reader does not modify the array, and the values it returns do not share it. */
    public ByteReader(byte[] bytes) {
        this.bytes = bytes;
    }

    public int position() {
        return position;
    }

    /** Limits the elements of all further lists and maps. A few bytes of input can become several objects. */
    public ByteReader allowElements(int count) {
        elementsLeft = count;
        return this;
    }

    public int elementsLeft() {
        return elementsLeft;
    }

    public void skipRest() {
        position = bytes.length;
    }

    /** Returns the bytes that were read since the given position. */
    byte[] copySince(int start) {
        return Arrays.copyOfRange(bytes, start, position);
    }

    public int readByte() {
        require(position < bytes.length, "unexpected end of input");
        return bytes[position++] & 0xFF;
    }

    public boolean readBoolean() {
        return readByte(1) == 1;
    }

    public int readByte(int max) {
        int value = readByte();
        require(value <= max, "byte out of range");
        return value;
    }

    public long readVarint() {
        long value = 0;
        for (int shift = 0; shift < 7 * ByteWriter.MAX_VARINT_BYTES; shift += 7) {
            int octet = readByte();
            value |= (long) (octet & 0x7F) << shift;
            if (octet < 0x80) {
                require(octet != 0 || shift == 0, "varint with redundant bytes");
                require(octet <= 1 || shift < 63, "varint longer than 64 bits");
                return value;
            }
        }
        throw malformed("unterminated varint");
    }

    public int readVarint(int max) {
        long value = readVarint();
        require(value >= 0 && value <= max, "number out of range");
        return (int) value;
    }

    public long readExpiry() {
        long value = readVarint();
        return value == 0 ? Long.MAX_VALUE : value > 0 ? value - 1 : value;
    }

    public int readPartition() {
        return readVarint(Integer.MAX_VALUE) - 1;
    }

    /** Reads the size of a list. Rejects a size that the remaining input is too short for. */
    public int readCount(int minElementBytes) {
        long count = readVarint();
        require(count >= 0 && count <= (bytes.length - position) / minElementBytes, "length exceeds the input");
        return (int) count;
    }

    public long readFixedLong() {
        require(bytes.length - position >= Long.BYTES, "unexpected end of input");
        long value = (long) ByteWriter.LONGS.get(bytes, position);
        position += Long.BYTES;
        return value;
    }

    public int readFixedInt() {
        require(bytes.length - position >= Integer.BYTES, "unexpected end of input");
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
        // The string is pure ASCII, for which this charset is the fastest.
        return new String(bytes, from, length, StandardCharsets.ISO_8859_1);
    }

    private String decodeUtf8(int from, int length) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, length))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("Malformed data: invalid UTF-8", e);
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
        require(bits >= 0, "negative ballot");
        return bits == 0 ? Ballot.NONE : new Ballot(bits);
    }

    public RowStamp readStamp() {
        return new RowStamp(readBallot(), readVarint());
    }

    public <T> List<T> readList(int minElementBytes, Function<ByteReader, T> element) {
        int count = readElementCount(minElementBytes);
        List<T> list = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            list.add(element.apply(this));
        }
        return Collections.unmodifiableList(list);
    }

    public <K extends Comparable<K>, V> SortedMap<K, V> readMap(
            Function<ByteReader, K> key, Function<ByteReader, V> value) {
        SortedMap<K, V> map = new TreeMap<>();
        for (int left = readElementCount(2); left > 0; left--) {
            K next = key.apply(this);
            require(map.isEmpty() || map.lastKey().compareTo(next) < 0, "entries out of order");
            map.put(next, value.apply(this));
        }
        return Collections.unmodifiableSortedMap(map);
    }

    private int readElementCount(int minElementBytes) {
        int count = readCount(minElementBytes);
        elementsLeft -= count;
        require(elementsLeft >= 0, "too many elements");
        return count;
    }

    public <T> Optional<T> readOptional(Function<ByteReader, T> content) {
        return readBoolean() ? Optional.of(content.apply(this)) : Optional.empty();
    }

    public void requireEnd() {
        require(position == bytes.length, "unexpected bytes at the end");
    }

    /** Rejects the input as malformed unless the condition holds. */
    public static void require(boolean condition, String problem) {
        if (!condition) {
            throw malformed(problem);
        }
    }

    public static IllegalArgumentException malformed(String problem) {
        return new IllegalArgumentException("Malformed data: " + problem);
    }
}
