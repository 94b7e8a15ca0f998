package io.trivet.transport.port;

import io.netty.buffer.ByteBuf;
import io.vertx.core.eventbus.ReplyFailure;

/** Checks the length fields inside an event bus frame. Vert.x allocates whatever they claim before it reads. */
final class BusFrameFormat {
    private static final int VERSION = 2;

    // The ids of the codecs of Vert.x. BusFrameDecoderTest fails if they change.
    private static final byte BUFFER = 11;
    private static final byte PING = 1;
    private static final byte FAILURE = 15;

    /** Nodes send one header at most. A decoded header takes many times the memory of its bytes. */
    private static final int MAX_HEADERS = 16;

    private BusFrameFormat() {}

    /** Whether the frame, with its leading length, is a well-formed message of a type that nodes send. */
    static boolean isValid(ByteBuf frame) {
        try {
            ByteBuf in = frame.duplicate().skipBytes(Integer.BYTES);
            int version = in.readByte();
            byte codec = in.readByte();
            in.skipBytes(1); // sent or published
            skipField(in); // address
            skipField(in); // reply address
            skipField(in); // sender
            return version == VERSION && skipHeaders(in) && skipBody(in, codec) && !in.isReadable();
        } catch (IndexOutOfBoundsException | IllegalArgumentException falseLength) {
            return false;
        }
    }

    private static boolean skipHeaders(ByteBuf in) {
        ByteBuf headers = in.readSlice(in.readInt() - Integer.BYTES);
        int count = headers.isReadable() ? headers.readInt() : 0;
        if (count > MAX_HEADERS) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            skipField(headers);
            skipField(headers);
        }
        return !headers.isReadable();
    }

    private static boolean skipBody(ByteBuf in, byte codec) {
        if (codec == FAILURE) {
            int type = in.readUnsignedByte();
            in.skipBytes(Integer.BYTES); // code
            if (in.readBoolean()) {
                skipField(in);
            }
            return type < ReplyFailure.values().length;
        }
        if (codec == BUFFER) {
            skipField(in);
        }
        return codec == BUFFER || codec == PING;
    }

    private static void skipField(ByteBuf in) {
        in.skipBytes(in.readInt());
    }
}
