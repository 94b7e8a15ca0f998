package io.trivet.transport.rpc;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.HeartbeatCodec;
import io.trivet.transport.message.RpcCodec;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.rpc.MessageBatch.RequestMessage;
import io.trivet.transport.rpc.MessageBatch.ResponseMessage;
import io.vertx.core.buffer.Buffer;

/**
 * Encodes a batch as a header followed by its messages. Messages are written one by one as they are queued. The header
 * is added at the end, when their number is known.
 */
final class MessageBatchCodec {
    private static final int FORMAT = 5;

    private static final int REQUEST = 0;
    private static final int RESPONSE = 1;
    private static final int MIN_MESSAGE_BYTES = 3;
    private static final int HEADER_BYTES = 256;

    private MessageBatchCodec() {}

    /** Whether the batch appears to come from an incompatible release. */
    static boolean hasUnknownFormat(Buffer batch) {
        return batch.length() > 0 && batch.getByte(0) != FORMAT;
    }

    static void write(ByteWriter messages, MessageBatch.Message message) {
        if (message instanceof RequestMessage call) {
            messages.writeByte(REQUEST);
            messages.writeVarint(call.correlationId());
            RpcCodec.REQUEST.write(messages, call.request());
            if (call.request().expires()) {
                messages.writeVarint(Math.clamp(call.remainingMillis(), 0, Integer.MAX_VALUE));
            }
        } else if (message instanceof ResponseMessage reply) {
            messages.writeByte(RESPONSE);
            messages.writeVarint(reply.correlationId());
            RpcCodec.RESPONSE.write(messages, reply.response());
        }
    }

    private static MessageBatch.Message readMessage(ByteReader in) {
        boolean isResponse = in.readByte(RESPONSE) == RESPONSE;
        long correlationId = in.readVarint();
        if (isResponse) {
            return new ResponseMessage(correlationId, RpcCodec.RESPONSE.read(in));
        }
        RpcRequest<?> request = RpcCodec.REQUEST.read(in);
        return new RequestMessage(correlationId, request.expires() ? in.readVarint(Integer.MAX_VALUE) : 0, request);
    }

    static Buffer encode(MessageBatch.Sender from, long sentAt, int count, ByteWriter messages, int start, int length) {
        ByteWriter header = new ByteWriter(HEADER_BYTES);
        header.writeByte(FORMAT);
        header.writeString(from.address());
        HeartbeatCodec.LINEAGE.write(header, from.state().lineage());
        header.writeVarint(from.state().mapVersion());
        header.writeVarint(sentAt);
        header.writeVarint(count);
        return Buffer.buffer(header.length() + length)
                .appendBytes(header.backingArray(), 0, header.length())
                .appendBytes(messages.backingArray(), start, length);
    }

    /** Throws an {@link IllegalArgumentException} if the bytes are malformed. */
    static MessageBatch decode(byte[] batch) {
        ByteReader in = new ByteReader(batch);
        require(in.readByte() == FORMAT, "unknown batch format");
        String address = EventBusAddresses.read(in);
        require(!EventBusAddresses.isLocal(address), "local return address in a remote batch");
        MessageBatch.SenderState state = new MessageBatch.SenderState(HeartbeatCodec.LINEAGE.read(in), in.readVarint());
        long sentAt = in.readVarint();
        MessageBatch decoded = new MessageBatch(
                new MessageBatch.Sender(address, state),
                sentAt,
                in.readList(MIN_MESSAGE_BYTES, MessageBatchCodec::readMessage));
        in.requireEnd();
        return decoded;
    }
}
