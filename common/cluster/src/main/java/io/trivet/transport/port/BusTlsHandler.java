package io.trivet.transport.port;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import javax.net.ssl.SSLException;

/** Encrypts one event bus connection. It is the first handler, and passes nothing on before authentication. */
final class BusTlsHandler extends ChannelDuplexHandler implements TlsHandshake.Connection {
    private static final int RECORD_BYTES = 16 << 10;
    private static final int RECORD_OVERHEAD = 64;

    private final TlsPort port;
    private ChannelHandlerContext own;
    private TlsHandshake handshake;

    /** Null for an accepted connection. */
    private ChannelPromise connected;

    /** Null until the other side is authenticated. */
    private TlsCodec codec;

    /** The start of an incomplete record. */
    private ByteBuf unread = Unpooled.EMPTY_BUFFER;

    BusTlsHandler(TlsPort port) {
        this.port = port;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        own = context;
    }

    /** Vert.x learns of an outgoing connection only after the handshake, and keeps its messages until then. */
    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        connected = promise;
        context.connect(remote, local).addListener(result -> {
            if (result.isSuccess()) {
                handshake = port.connect((InetSocketAddress) remote, this);
                handshake.sendHello();
            } else {
                promise.tryFailure(result.cause());
            }
        });
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (connected == null) {
            handshake = port.accept((InetSocketAddress) context.channel().remoteAddress(), this);
        }
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (codec == null) {
            handshake.receive(bytes);
            bytes.release();
            return;
        }
        unread = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), unread, bytes);
        ByteBuf plain = context.alloc().buffer(unread.readableBytes());
        ByteBuf reply = Unpooled.buffer(0);
        try {
            codec.decrypt(unread, plain, reply);
        } catch (IOException failure) {
            plain.release();
            fail(failure);
            return;
        }
        if (!unread.discardReadBytes().isReadable()) {
            releaseUnread();
        }
        if (reply.isReadable()) {
            context.writeAndFlush(reply);
        }
        context.fireChannelRead(plain);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ByteBuf plain = (ByteBuf) message;
        int length = plain.readableBytes();
        ByteBuf records = context.alloc().ioBuffer(length + (1 + length / RECORD_BYTES) * RECORD_OVERHEAD);
        try {
            // Vert.x writes an empty buffer before it closes a connection, also during the handshake.
            if (length > 0) {
                codec.encrypt(plain, records);
            }
            context.write(records, promise);
        } catch (IOException failure) {
            records.release();
            promise.tryFailure(failure);
            fail(failure);
        } finally {
            plain.release();
        }
    }

    private void fail(IOException failure) {
        handshake.report(failure);
        own.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        handshake.onClosed();
        releaseUnread();
        if (codec != null) {
            codec.release();
        } else if (connected != null) {
            connected.tryFailure(new SSLException("the TLS handshake has failed"));
        }
        context.fireChannelInactive();
    }

    private void releaseUnread() {
        unread.release();
        unread = Unpooled.EMPTY_BUFFER;
    }

    @Override
    public void send(ByteBuf records) {
        own.writeAndFlush(records);
    }

    @Override
    public void onAuthenticated(TlsCodec authenticated) {
        own.executor().execute(() -> {
            if (!own.channel().isActive()) {
                authenticated.release();
                return;
            }
            codec = authenticated;
            if (connected != null) {
                connected.trySuccess();
            }
        });
    }

    @Override
    public void reject(ByteBuf alert) {
        own.writeAndFlush(alert);
        own.close();
    }
}
