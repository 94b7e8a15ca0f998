package io.trivet.transport.port;

import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.networking.OutboundHandler;
import com.hazelcast.internal.networking.nio.NioChannel;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Encrypts one Hazelcast connection, because Hazelcast's open-source edition has no TLS. Its handlers sit next to the
 * socket, and pass nothing on before authentication.
 *
 * <p>Hazelcast reads and writes on different threads, so the lock of this object guards the codec and the outgoing
 * records.
 */
final class HazelcastTlsHandlers implements TlsHandshake.Connection {
    private final NioChannel channel;
    private final ServerContext server;
    private final ByteBuf outgoing = Unpooled.buffer(0);
    private final TlsHandshake handshake;

    /** Null until the other side is authenticated. */
    private volatile TlsCodec codec;

    HazelcastTlsHandlers(NioChannel channel, ServerContext server, TlsPort port) {
        this.channel = channel;
        this.server = server;
        InetSocketAddress remote = (InetSocketAddress) channel.remoteSocketAddress();
        this.handshake = channel.isClientMode() ? port.connect(remote, this) : port.accept(remote, this);
    }

    /** Adds the handlers around those of Hazelcast's own initializer. */
    void install(ChannelInitializer plain) throws Exception {
        channel.addCloseListener(closed -> {
            handshake.onClosed();
            releaseIfClosed();
        });
        channel.inboundPipeline().addLast(new Decrypter());
        plain.initChannel(channel);
        channel.outboundPipeline().addLast(new Encrypter());
        if (channel.isClientMode()) {
            handshake.sendHello();
        }
    }

    @Override
    public synchronized void send(ByteBuf records) {
        outgoing.writeBytes(records);
        channel.outboundPipeline().wakeup();
    }

    @Override
    public void onAuthenticated(TlsCodec authenticated) {
        codec = authenticated;
        releaseIfClosed();
        channel.outboundPipeline().wakeup();
    }

    private synchronized void releaseIfClosed() {
        if (codec != null && channel.isClosed()) {
            codec.release();
        }
    }

    @Override
    public void reject(ByteBuf alert) {
        try {
            channel.socketChannel().write(alert.nioBuffer());
        } catch (IOException closed) {
            // The other side no longer waits for the alert.
        }
        close(null);
        if (channel.isClientMode()) {
            // Hazelcast would otherwise wait for this address before it forms a cluster.
            server.onFailedConnection(connection().getRemoteAddress());
        }
    }

    /** @param cause if it is not null, Hazelcast reconnects at once */
    private void close(IOException cause) {
        connection().close("TLS failed", cause);
        // The socket stays open until both selectors have run.
        Stream.of(channel.inboundPipeline().owner(), channel.outboundPipeline().owner())
                .filter(Objects::nonNull)
                .forEach(thread -> thread.getSelector().wakeup());
    }

    private ServerConnection connection() {
        return (ServerConnection) channel.attributeMap().get(ServerConnection.class);
    }

    /** Moves as many bytes as fit. */
    private static void transfer(ByteBuf from, ByteBuffer to) {
        to.put(from.readSlice(Math.min(from.readableBytes(), to.remaining())).nioBuffer());
        from.discardSomeReadBytes();
    }

    private final class Decrypter extends InboundHandler<ByteBuffer, ByteBuffer> {
        private final ByteBuf records = Unpooled.buffer(0);
        private final ByteBuf plain = Unpooled.buffer(0);

        @Override
        public void handlerAdded() {
            initSrcBuffer(BoundedPacketDecoder.BUFFER_BYTES);
        }

        @Override
        public HandlerStatus onRead() {
            if (codec == null) {
                handshake.receive(Unpooled.wrappedBuffer(src.flip()));
            } else if (src.position() > 0) {
                records.discardReadBytes().writeBytes(src.flip());
                decrypt();
            }
            src.clear();
            transfer(plain, dst);
            // DIRTY repeats the pipeline at once. It would never end after the next handler has stopped reading.
            return plain.isReadable() && !channel.isClosed() ? HandlerStatus.DIRTY : HandlerStatus.CLEAN;
        }

        private void decrypt() {
            try {
                synchronized (HazelcastTlsHandlers.this) {
                    codec.decrypt(records, plain, outgoing);
                    if (outgoing.isReadable()) {
                        channel.outboundPipeline().wakeup();
                    }
                }
            } catch (IOException failure) {
                handshake.report(failure);
                close(failure);
            }
        }
    }

    private final class Encrypter extends OutboundHandler<ByteBuffer, ByteBuffer> {
        @Override
        public void handlerAdded() {
            initDstBuffer(BoundedPacketDecoder.BUFFER_BYTES);
        }

        @Override
        public HandlerStatus onWrite() throws IOException {
            synchronized (HazelcastTlsHandlers.this) {
                if (codec != null && !outgoing.isReadable()) {
                    codec.encrypt(Unpooled.wrappedBuffer(src), outgoing);
                    src.position(src.limit());
                }
                transfer(outgoing, dst.compact());
                dst.flip();
                if (codec == null && !outgoing.isReadable()) {
                    // This overrides the DIRTY of earlier handlers, which would spin while the other side is frozen.
                    return HandlerStatus.BLOCKED;
                }
                return outgoing.isReadable() || src.hasRemaining() ? HandlerStatus.DIRTY : HandlerStatus.CLEAN;
            }
        }
    }
}
