package io.trivet.http.secure;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Encrypts and decrypts one HTTP connection. It adds to Netty's handler what the limits of the HTTP server need. */
final class HttpsRecordHandler extends SslHandler {
    /** Limits the records without HTTP data after the handshake. Java would buffer or answer them without a limit. */
    private static final int MAX_CONTROL_BYTES = 2 << 10;

    /** A session keeps parts of its handshake. The connection limit covers handshakes up to this size. */
    private static final int ORDINARY_HANDSHAKE_BYTES = 6 << 10;

    private static final String USE_HTTPS =
            "This port serves only HTTPS. Nothing was changed. Use https:// in the URL.\n";
    private static final String PLAIN_RESPONSE =
            "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Type: text/plain\r\n" + "Content-Length: "
                    + USE_HTTPS.length() + "\r\n\r\n" + USE_HTTPS;

    private final HttpsHandshake handshake;
    private boolean recordHadData;
    private int controlBytes;

    HttpsRecordHandler(SSLEngine engine, HttpsHandshake handshake) {
        super(engine, handshake);
        this.handshake = handshake;
        setCumulator(HttpsRecordHandler::joinOnHeap);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        super.handlerAdded(context);
        handshakeFuture().addListener(result -> {
            if (result.isSuccess()) {
                handshake.onSuccess(engine().getSession().getProtocol());
            } else if (result.cause() instanceof ClosedChannelException) {
                handshake.onFailure("the client closed the connection. Check that it trusts this node's certificate.");
            } else {
                handshake.onFailure(String.valueOf(result.cause().getMessage()));
            }
        });
    }

    /** A pooled buffer cannot shrink, so one byte of an unfinished record would hold a whole read buffer. */
    private static ByteBuf joinOnHeap(ByteBufAllocator pool, ByteBuf held, ByteBuf received) {
        try {
            return Unpooled.copiedBuffer(held, received);
        } finally {
            held.release();
            received.release();
        }
    }

    /** Frees the input that is already decrypted, and returns the bytes that this connection still holds. */
    long compact() {
        ByteBuf held = internalBuffer();
        if (held.readerIndex() > 0 || held.isWritable()) {
            held.discardReadBytes().capacity(held.readableBytes());
        }
        return held.capacity() + Math.max(0, handshake.receivedBytes() - ORDINARY_HANDSHAKE_BYTES);
    }

    /** Netty decodes at most one record in each call. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        if (handshake.receivedBytes() == 0 && Character.isUpperCase(in.getByte(in.readerIndex()))) {
            // An HTTP method starts with a capital letter, and a TLS record never does.
            context.writeAndFlush(Unpooled.copiedBuffer(PLAIN_RESPONSE, StandardCharsets.US_ASCII));
            context.close();
        }
        if (!context.channel().isOpen()) {
            in.skipBytes(in.readableBytes());
            return;
        }
        boolean established = handshakeFuture().isSuccess();
        int before = in.readableBytes();
        recordHadData = false;
        super.decode(context, in, out);
        int consumed = before - in.readableBytes();
        if (!established) {
            handshake.onReceived(consumed);
        } else if (!recordHadData) {
            controlBytes += consumed;
            if (controlBytes > MAX_CONTROL_BYTES) {
                context.close();
            }
        }
    }

    /** Vert.x closes a connection after a last, empty write. That write must not wait for a stalled handshake. */
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        super.write(context, message, promise);
        if (!handshakeFuture().isDone()) {
            context.close();
        }
    }

    /** Closes at once, like a plain connection. Netty would keep unsent responses until the client reads them. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
        try {
            super.close(context, context.newPromise());
        } finally {
            context.close(promise);
        }
    }

    /** Returns the handler that must follow this one. It keeps the TLS errors of clients out of the error log. */
    ChannelHandler outputObserver() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object data) {
                recordHadData = true;
                context.fireChannelRead(data);
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
                if (failure instanceof IOException || failure.getCause() instanceof SSLException) {
                    context.close();
                } else {
                    context.fireExceptionCaught(failure);
                }
            }
        };
    }
}
