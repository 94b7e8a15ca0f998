package io.trivet.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Lets the requests of a connection through one at a time. The next request stays unread until the socket has taken the
 * whole response to this one. So a client that sends without reading holds one response and one buffer of input.
 */
final class RequestGate extends ChannelDuplexHandler {
    private static final long CLOSE_GRACE_SECONDS = 2;

    private final ConnectionAccount account;
    private final LongSupplier tlsBytes;
    private final Runnable onResize;
    private ChannelHandlerContext context;
    private Predicate<ByteBuf> shortcut = input -> false;
    private BooleanSupplier keepsConnections = () -> true;

    /** Input that is not decoded yet. It is on the heap and needs no release. */
    private ByteBuf waiting = Unpooled.EMPTY_BUFFER;

    private long heldByTls;
    private long heldByDecoder;
    private boolean receiving;
    private boolean unanswered;
    private boolean servingDirectly;
    private boolean paused;
    private boolean stoppedReading;
    private boolean lastRequest;

    /** @param onResize runs when {@link #heldBytes} may have changed */
    RequestGate(ConnectionAccount account, LongSupplier tlsBytes, Runnable onResize) {
        this.account = account;
        this.tlsBytes = tlsBytes;
        this.onResize = onResize;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    long heldBytes() {
        return heldByTls + waiting.capacity() + heldByDecoder;
    }

    void drop() {
        waiting = Unpooled.EMPTY_BUFFER;
    }

    void setShortcut(Predicate<ByteBuf> handler) {
        shortcut = handler;
    }

    void closeAfterResponse() {
        lastRequest = true;
    }

    void keepOnlyWhile(BooleanSupplier condition) {
        keepsConnections = condition;
    }

    void setPaused(boolean pause) {
        paused = pause;
        continueSoon();
    }

    boolean isOpen() {
        return expectsInput() && !paused && (receiving || !unanswered);
    }

    private boolean expectsInput() {
        return (receiving || !lastRequest) && context.channel().isOpen();
    }

    @Override
    public void channelRead(ChannelHandlerContext same, Object message) {
        ByteBuf received = (ByteBuf) message;
        account.onTransfer(received.readableBytes());
        if (waiting.isReadable()) {
            waiting.writeBytes(received);
            received.release();
            passWaiting();
        } else {
            pass(received);
        }
    }

    private void passWaiting() {
        if (isOpen()) {
            ByteBuf input = waiting;
            drop();
            pass(input);
        } else {
            updateReading();
        }
    }

    private void pass(ByteBuf input) {
        if (!isOpen()) {
            putBack(input);
            input.release();
        } else if (!receiving && keepsConnections.getAsBoolean() && shortcut.test(input)) {
            input.release();
            account.setAwaitsResponse(true);
            unanswered = true;
            servingDirectly = true;
        } else {
            context.fireChannelRead(input);
        }
        updateReading();
    }

    /** Takes the input that the decoder cannot use yet. A copy is smaller than the pooled buffer of the socket. */
    void putBack(ByteBuf input) {
        if (input.isReadable() && expectsInput()) {
            waiting = Unpooled.buffer(input.readableBytes()).writeBytes(input);
        }
        input.skipBytes(input.readableBytes());
    }

    /** Reading continues while nothing waits, because only a read notices that the client has left. */
    private void updateReading() {
        boolean stop = !isOpen() && waiting.isReadable();
        if (stop || stoppedReading) {
            stoppedReading = stop;
            context.channel().config().setAutoRead(!stop);
        }
    }

    /** The decoder asks for more input whenever it has produced nothing. */
    @Override
    public void read(ChannelHandlerContext same) {
        if (!stoppedReading) {
            context.read();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext same) {
        context.fireChannelReadComplete();
        heldByTls = tlsBytes.getAsLong();
        onResize.run();
    }

    /** Other connections run first, so that a long pipeline cannot occupy the event loop. */
    private void continueSoon() {
        if (waiting.isReadable() && isOpen()) {
            context.executor().execute(() -> {
                if (waiting.isReadable()) {
                    passWaiting();
                    channelReadComplete(context);
                }
            });
        }
    }

    /** The decoder is about to read bytes of a request. */
    void onReceiving() {
        if (!receiving) {
            account.setAwaitsResponse(false);
            receiving = true;
            unanswered = true;
        }
    }

    void onDecoderResize(long bytes) {
        heldByDecoder = bytes;
    }

    /** @param broken the input is malformed, so the start of the next request is unknown */
    void onReceived(boolean broken) {
        receiving = false;
        lastRequest |= broken;
        account.setAwaitsResponse(unanswered);
        if (lastRequest && !unanswered) {
            context.executor().execute(context::close);
        }
    }

    private void onAnswered() {
        unanswered = false;
        servingDirectly = false;
        account.setAwaitsResponse(false);
        // A close with unread input would reset the connection, and could destroy the response.
        if (lastRequest && !receiving) {
            context.close();
        }
        continueSoon();
    }

    ChannelFuture respondDirectly(ByteBuf response) {
        return context.writeAndFlush(response).addListener(sent -> onAnswered());
    }

    /** Returns the handler that must see the responses of Vert.x before they are encoded. */
    ChannelHandler responseObserver() {
        return new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext observing, Object message, ChannelPromise promise) {
                boolean interim = message instanceof HttpResponse response
                        && response.status().equals(HttpResponseStatus.CONTINUE);
                if (message instanceof HttpResponse response && !interim) {
                    onResponseHead(response.headers());
                }
                boolean ends = message instanceof LastHttpContent && !interim;
                observing.write(message, ends ? promise.unvoid().addListener(sent -> onAnswered()) : promise);
            }
        };
    }

    private void onResponseHead(HttpHeaders headers) {
        if (lastRequest || !keepsConnections.getAsBoolean()) {
            headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
        // Vert.x sets the header too, if the client asks for it.
        lastRequest |= headers.contains(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE, true);
    }

    /** Vert.x takes the connection for idle while it is served directly, so its shutdown would not wait. */
    @Override
    public void close(ChannelHandlerContext same, ChannelPromise promise) {
        if (!servingDirectly || lastRequest) {
            context.close(promise);
            return;
        }
        lastRequest = true;
        context.channel().closeFuture().addListener(closed -> promise.trySuccess());
        context.executor().schedule(() -> context.close(), CLOSE_GRACE_SECONDS, TimeUnit.SECONDS);
    }
}
