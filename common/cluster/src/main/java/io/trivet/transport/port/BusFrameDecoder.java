package io.trivet.transport.port;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.impl.buffer.VertxByteBufAllocator;
import java.net.SocketAddress;
import java.util.Optional;

/**
 * Reads one connection of the event bus port, and passes only complete, valid frames to Vert.x. All connections of the
 * port share one event loop.
 */
public final class BusFrameDecoder extends SimpleChannelInboundHandler<ByteBuf> implements PortLimits.Receiver {
    /** A cluster map must fit into one frame, because it is not sent in chunks. */
    public static final int MAX_FRAME_BYTES = 4 << 20;

    /** Enough for 256 nodes that each send 64 KiB at the same moment. */
    static final int MAX_INCOMPLETE_BYTES = 16 << 20;

    private final Channel channel;
    private final PortLimits limits;
    private int length;
    private int lengthBytesRead;

    /** Grows as bytes arrive. It is plain heap memory, so it needs no release. */
    private ByteBuf frame;

    BusFrameDecoder(Channel channel, PortLimits limits) {
        this.channel = channel;
        this.limits = limits;
    }

    /** A handler for the listening socket that adds a decoder to each accepted connection, behind TLS. */
    static ChannelHandler installer(Optional<TlsPort> tls, LimitRegistry registry) {
        PortLimits limits = new PortLimits("BUS_PORT", MAX_INCOMPLETE_BYTES, registry);
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel connection = (Channel) accepted;
                connection
                        .pipeline()
                        .addFirst(new BrokenConnectionCloser(() -> {}), new BusFrameDecoder(connection, limits));
                tls.ifPresent(port -> connection.pipeline().addFirst(new BusTlsHandler(port)));
                context.fireChannelRead(connection);
            }
        };
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        if (limits.admit(this)) {
            channel.closeFuture().addListener(closed -> limits.remove(this));
        } else {
            abort();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
        while (in.isReadable() && channel.isOpen()) {
            if (frame == null) {
                readLength(in);
            } else {
                readContent(context, in);
            }
        }
    }

    private void readLength(ByteBuf in) {
        length = length << Byte.SIZE | in.readUnsignedByte();
        if (++lengthBytesRead < Integer.BYTES) {
            return;
        }
        lengthBytesRead = 0;
        if (length <= 0 || length > MAX_FRAME_BYTES) {
            limits.reject(this, "a frame claims " + length + " bytes, and the limit is " + MAX_FRAME_BYTES);
        } else {
            int arrived = Math.min(length, in.readableBytes());
            frame = VertxByteBufAllocator.DEFAULT
                    .heapBuffer(Integer.BYTES + arrived, Integer.BYTES + length)
                    .writeInt(length);
        }
    }

    private void readContent(ChannelHandlerContext context, ByteBuf in) {
        frame.writeBytes(in, Math.min(in.readableBytes(), frame.maxWritableBytes()));
        if (frame.maxWritableBytes() > 0) {
            limits.reserve(this, frame.capacity());
        } else if (!BusFrameFormat.isValid(frame)) {
            limits.reject(this, "a frame is malformed");
        } else if (!channel.isWritable()) {
            // Vert.x would queue the answers without a limit.
            limits.reject(this, "the sender does not read the answers to its pings");
        } else {
            ByteBuf complete = frame;
            frame = null;
            limits.release(this);
            context.fireChannelRead(complete);
        }
    }

    @Override
    public SocketAddress remoteAddress() {
        return channel.remoteAddress();
    }

    @Override
    public void abort() {
        frame = null;
        // This bypasses the handler of Vert.x, which would first wait for pending writes.
        channel.pipeline().context(this).close();
    }
}
