package io.trivet.transport.rpc;

import static io.trivet.core.codec.ByteReader.require;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.buffer.Buffer;

/**
 * A slice of a large parcel. The event bus copies each message several times and cannot interleave messages, so a large
 * parcel in one message would take several times its size and delay all small ones.
 *
 * @param from the address of the sending desk
 * @param batchId a number that the sending desk uses only once
 * @param totalBytes the length of the whole parcel
 */
record BatchChunk(String from, long batchId, int totalBytes, int index, byte[] bytes) {
    /** With its headers a piece still fits a buffer of 64 KiB. */
    static final int SIZE = 62 << 10;

    /** A full parcel and the largest item after it are far smaller. */
    private static final int MAX_BATCH_BYTES = 16 << 20;

    private static final int FORMAT = 0x7F;

    static boolean isChunk(Buffer message) {
        return message.length() > 0 && message.getByte(0) == FORMAT;
    }

    static int count(int totalBytes) {
        return (totalBytes + SIZE - 1) / SIZE;
    }

    static BatchChunk of(String from, long batchId, Buffer whole, int index) {
        int start = index * SIZE;
        return new BatchChunk(
                from, batchId, whole.length(), index, whole.getBytes(start, Math.min(whole.length(), start + SIZE)));
    }

    Buffer encode() {
        ByteWriter header = new ByteWriter();
        header.writeByte(FORMAT);
        header.writeString(from);
        header.writeVarint(batchId);
        header.writeVarint(totalBytes);
        header.writeVarint(index);
        header.writeVarint(bytes.length);
        return Buffer.buffer(header.length() + bytes.length)
                .appendBytes(header.backingArray(), 0, header.length())
                .appendBytes(bytes);
    }

    /** @throws IllegalArgumentException for anything that {@link #encode} does not produce */
    static BatchChunk decode(Buffer message) {
        ByteReader in = new ByteReader(message.getBytes());
        require(in.readByte() == FORMAT, "unknown chunk format");
        BatchChunk chunk = new BatchChunk(
                EventBusAddresses.read(in),
                in.readVarint(),
                in.readVarint(MAX_BATCH_BYTES),
                in.readVarint(count(MAX_BATCH_BYTES)),
                in.readByteArray());
        in.requireEnd();
        int expected = Math.min(SIZE, chunk.totalBytes - chunk.index * SIZE);
        require(expected > 0 && chunk.bytes.length == expected, "chunk size does not match its batch");
        return chunk;
    }
}
