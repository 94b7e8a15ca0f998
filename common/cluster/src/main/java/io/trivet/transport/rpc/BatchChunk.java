package io.trivet.transport.rpc;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.buffer.Buffer;

/**
 * One slice of a large batch. The event bus copies each message several times and cannot interleave messages. Sent
 * whole, a large batch would take several times its size in memory and delay all small batches.
 *
 * @param from the address of the sending endpoint
 * @param batchId unique among the batches of that endpoint
 * @param totalBytes the length of the whole batch
 */
record BatchChunk(String from, long batchId, int totalBytes, int index, byte[] bytes) {
    /** A chunk and its headers fit into a buffer of 64 KiB. */
    static final int SIZE = 62 << 10;

    /** Far above the largest legal batch. */
    private static final int MAX_BATCH_BYTES = 16 << 20;

    private static final int FORMAT = 0x7F;

    static boolean isChunk(Buffer message) {
        return message.length() > 0 && message.getByte(0) == FORMAT;
    }

    static int count(int totalBytes) {
        return Math.ceilDiv(totalBytes, SIZE);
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

    /** Throws an {@link IllegalArgumentException} if the bytes are malformed. */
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
