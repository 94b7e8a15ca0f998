package io.trivet.transport.port;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.trivet.core.data.CodecFuzzing;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.LimitAssertions;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.eventbus.impl.CodecManager;
import io.vertx.core.eventbus.impl.clustered.ClusteredMessage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Vert.x encodes and decodes the frames, so these tests fail if an upgrade changes its format. */
class BusFrameDecoderTest {
    private final LimitRegistry registry = LimitRegistry.unread();
    private final PortLimits limits = new PortLimits("BUS_PORT", 2_500, registry);

    static <T> byte[] frame(MessageCodec<T, T> codec, T body) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add("from", "w1");
        return new ClusteredMessage<>("sender", "address", headers, body, codec, true, null)
                .encodeToWire()
                .getBytes();
    }

    private static List<byte[]> legalFrames() {
        return List.of(
                frame(CodecManager.BUFFER_MESSAGE_CODEC, Buffer.buffer("body")),
                frame(CodecManager.PING_MESSAGE_CODEC, null),
                frame(CodecManager.REPLY_EXCEPTION_MESSAGE_CODEC, new ReplyException(ReplyFailure.TIMEOUT, "late")));
    }

    private EmbeddedChannel connect() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addFirst(new BusFrameDecoder(channel, limits)).fireChannelActive();
        return channel;
    }

    @Test
    void framesPassWhereverTheyAreSplit() {
        EmbeddedChannel channel = connect();
        for (byte[] frame : legalFrames()) {
            for (int at = 1; at < 2 * frame.length; at++) {
                ByteBuf two = Unpooled.copiedBuffer(frame, frame);
                channel.writeInbound(two.readBytes(at), two);
                assertArrayEquals(frame, ByteBufUtil.getBytes(channel.readInbound()));
                assertArrayEquals(frame, ByteBufUtil.getBytes(channel.readInbound()));
            }
        }
    }

    @Test
    void falseLengthsNeverReachVertx() {
        CodecManager codecs = new CodecManager();
        for (byte[] frame : legalFrames()) {
            CodecFuzzing.assertFalseLengthsAllocateLittle(frame, bytes -> {
                if (BusFrameFormat.isValid(Unpooled.wrappedBuffer(bytes))) {
                    ClusteredMessage<?, ?> message = new ClusteredMessage<>(null);
                    message.readFromWire(Buffer.buffer(bytes).slice(4, bytes.length), codecs);
                    message.headers();
                    message.body();
                }
            });
        }
    }

    @Test
    void otherCodecsAreRejected() {
        assertFalse(BusFrameFormat.isValid(Unpooled.wrappedBuffer(frame(CodecManager.STRING_MESSAGE_CODEC, "text"))));
    }

    @Test
    void theOldestIncompleteFrameMakesRoom() {
        List<EmbeddedChannel> channels = List.of(connect(), connect(), connect());
        channels.forEach(channel ->
                channel.writeInbound(Unpooled.buffer().writeInt(1_000).writeZero(999)));
        assertEquals(
                List.of(false, true, true),
                channels.stream().map(EmbeddedChannel::isOpen).toList());
        channels.forEach(EmbeddedChannel::close);
        LimitAssertions.assertReachedAndLeft(registry, LimitName.NODE_FRAMES);
    }

    @Test
    void aFullPortAdmitsAConnectionOnlyAfterAnotherHasClosed() {
        List<EmbeddedChannel> channels =
                Stream.generate(this::connect).limit(PortLimits.MAX_CONNECTIONS).toList();
        assertFalse(connect().isOpen());
        channels.get(0).close();
        EmbeddedChannel admitted = connect();
        assertTrue(admitted.isOpen());
        admitted.close();
        channels.forEach(EmbeddedChannel::close);
        LimitAssertions.assertReachedAndLeft(registry, LimitName.NODE_CONNECTIONS);
    }

    @Test
    void aSenderThatDoesNotReadIsDisconnected() {
        EmbeddedChannel channel = connect();
        channel.write(Unpooled.buffer().writeZero(1 << 20));
        channel.writeInbound(Unpooled.wrappedBuffer(frame(CodecManager.PING_MESSAGE_CODEC, null)));
        assertFalse(channel.isOpen());
    }
}
