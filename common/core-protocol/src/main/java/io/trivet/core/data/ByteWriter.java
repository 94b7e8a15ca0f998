package io.trivet.core.data;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Writes values to a growing array, in the format that {@link ByteReader} reads. */
public final class ByteWriter {
    static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    static final int MAX_VARINT_BYTES = 10;

    private static final int INITIAL_CAPACITY = 512;

    private byte[] out;
    private int length;

    public ByteWriter() {
        this(INITIAL_CAPACITY);
    }

    public ByteWriter(int capacity) {
        out = new byte[capacity];
    }

    public int length() {
        return length;
    }

    public void truncate(int newLength) {
        length = newLength;
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(out, length);
    }

    /** Returns the internal array, not a copy. Its first {@link #length} bytes are valid until the next write. */
    public byte[] backingArray() {
        return out;
    }

    public void writeByte(int value) {
        ensureRoom(1);
        out[length++] = (byte) value;
    }

    public void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    /** Writes seven bits per byte, lowest bits first. Negative numbers take ten bytes. */
    public void writeVarint(long value) {
        ensureRoom(MAX_VARINT_BYTES);
        long rest = value;
        while (rest >>> 7 != 0) {
            out[length++] = (byte) (rest & 0x7F | 0x80);
            rest >>>= 7;
        }
        out[length++] = (byte) rest;
    }

    /** Writes an expiry time so that the most common one, {@code Long.MAX_VALUE} for "never", takes one byte. */
    public void writeExpiry(long value) {
        writeVarint(value == Long.MAX_VALUE ? 0 : value >= 0 ? value + 1 : value);
    }

    /** Adds one, because the cluster map is stored in partition -1. */
    public void writePartition(int value) {
        writeVarint(value + 1);
    }

    public void writeFixed(long value) {
        ensureRoom(Long.BYTES);
        LONGS.set(out, length, value);
        length += Long.BYTES;
    }

    public void writeFixed(int value) {
        ensureRoom(Integer.BYTES);
        INTS.set(out, length, value);
        length += Integer.BYTES;
    }

    public void writeBytes(Bytes value) {
        writeBytes(value.array());
    }

    public void writeBytes(byte[] value) {
        writeBytes(value, 0, value.length);
    }

    public void writeBytes(byte[] value, int from, int to) {
        writeVarint(to - from);
        writeRaw(value, from, to);
    }

    /** Copies bytes that are already encoded. */
    void writeRaw(byte[] encoded, int from, int to) {
        ensureRoom(to - from);
        System.arraycopy(encoded, from, out, length, to - from);
        length += to - from;
    }

    public void writeString(String value) {
        writeBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public void writeUuid(UUID value) {
        writeFixed(value.getMostSignificantBits());
        writeFixed(value.getLeastSignificantBits());
    }

    public void writeOperationId(OperationId value) {
        writeFixed(value.high());
        writeFixed(value.low());
    }

    public void writeBallot(Ballot value) {
        writeFixed(value.bits());
    }

    public void writeStamp(RowStamp value) {
        writeBallot(value.ballot());
        writeVarint(value.step());
    }

    public <T> void writeList(Collection<T> values, BiConsumer<ByteWriter, T> element) {
        writeVarint(values.size());
        values.forEach(value -> element.accept(this, value));
    }

    /** Writes the entries in the order of their keys. */
    public <K extends Comparable<K>, V> void writeMap(
            Map<K, V> map, BiConsumer<ByteWriter, K> key, BiConsumer<ByteWriter, V> value) {
        writeList(new TreeMap<>(map).entrySet(), (to, entry) -> {
            key.accept(to, entry.getKey());
            value.accept(to, entry.getValue());
        });
    }

    public <T> void writeOptional(Optional<T> value, BiConsumer<ByteWriter, T> content) {
        writeBoolean(value.isPresent());
        value.ifPresent(present -> content.accept(this, present));
    }

    /** Leaves room after a large value. Otherwise the few bytes that follow it would double the array. */
    private void ensureRoom(int more) {
        if (length + more > out.length) {
            out = Arrays.copyOf(out, Math.max(2 * out.length, length + more + INITIAL_CAPACITY * 8));
        }
    }
}
