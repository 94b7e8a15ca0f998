package io.trivet.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import io.trivet.core.data.Bytes;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Serves the plain requests for keys on one connection, before their bytes reach the HTTP server of Vert.x. All other
 * bytes go on unchanged. That general path also answers every malformed request.
 *
 * <p>The two paths take turns, so responses keep the order of their requests.
 */
public final class FastPath extends ChannelDuplexHandler {

    /** A larger write would stay in off-heap buffers until the client reads it. */
    private static final int PIECE_BYTES = 64 << 10;

    private static final long CLOSE_GRACE_SECONDS = 2;

    private final HttpDispatcher server;
    private final ConnectionBase connection;
    private BooleanSupplier mayServe;
    private ChannelHandlerContext context;
    private IdleStateHandler idleTimeout;
    private boolean serving;
    private boolean closing;

    /** The bytes that arrived while a request was being served. They are on the heap and need no release. */
    private ByteBuf pipelined = Unpooled.EMPTY_BUFFER;

    public FastPath(HttpDispatcher server, HttpConnection connection) {
        this.server = server;
        this.connection = (ConnectionBase) connection;
    }

    /** @param allowed must be false while the general path has any part of an unanswered request */
    public void install(BooleanSupplier allowed) {
        ChannelHandlerContext decoder = connection.channel().pipeline().context(HttpObjectDecoder.class);
        // The audit log needs the requests of Vert.x.
        if (decoder != null && server.auditor.isEmpty()) {
            mayServe = allowed;
            idleTimeout = decoder.pipeline().get(IdleStateHandler.class);
            context = decoder.pipeline().addBefore(decoder.name(), null, this).context(this);
        }
    }

    public long pipelinedBytes() {
        return pipelined.capacity();
    }

    @Override
    public void channelRead(ChannelHandlerContext same, Object message) {
        ByteBuf in = (ByteBuf) message;
        if (serving) {
            context.channel().config().setAutoRead(false);
            pipelined = (pipelined.isReadable() ? pipelined : Unpooled.buffer(in.readableBytes())).writeBytes(in);
            in.release();
        } else if (in.readableBytes() <= FastRequest.MAX_BYTES && mayServe.getAsBoolean() && tryServe(in)) {
            in.release();
        } else {
            context.fireChannelRead(in);
        }
    }

    private boolean tryServe(ByteBuf in) {

        int maxHeadBytes =
                Math.min(server.settings.sizes().line(), server.settings.sizes().headers());
        FastRequest.parse(ByteBufUtil.getBytes(in), maxHeadBytes)
                .ifPresent(request -> connection.context().dispatch(request, this::serve));
        return serving;
    }

    private void serve(FastRequest request) {
        FastExchange.admit(server, request).ifPresent(exchange -> {
            serving = true;
            server.fastRequests.increment();
            idleTimeout.resetReadTimeout();
            // Sending all responses of a turn together keeps the code for each step in the CPU's caches.
            exchange.serve(
                    (HttpConnection) connection,
                    response -> context.executor().execute(() -> send(exchange, response)));
        });
    }

    private void send(FastExchange exchange, ApiResponse response) {
        ChannelPromise sent = context.newPromise();
        try {
            write(exchange.encodeHead(response), response.body(), 0, sent);
        } catch (RuntimeException bug) {
            connection.context().reportException(bug);
            sent.tryFailure(bug);
        }
        if (sent.isDone()) {
            finish(exchange, response, sent.isSuccess());
            return;
        }
        ScheduledFuture<?> timeout = context.executor()
                .schedule(() -> context.close(), server.settings.timeouts().bodyMillis(), TimeUnit.MILLISECONDS);
        sent.addListener(done -> {
            timeout.cancel(false);
            finish(exchange, response, done.isSuccess());
        });
    }

    private void write(byte[] head, byte[] body, int from, ChannelPromise sent) {
        int length = Math.min(PIECE_BYTES, body.length - from);
        ByteBuf piece =
                context.alloc().ioBuffer(head.length + length).writeBytes(head).writeBytes(body, from, length);
        if (from + length == body.length) {
            context.writeAndFlush(piece, sent);
            return;
        }
        context.writeAndFlush(piece).addListener(written -> {
            if (written.isSuccess()) {
                context.executor().execute(() -> write(Bytes.EMPTY.array(), body, from + length, sent));
            } else {
                sent.tryFailure(written.cause());
            }
        });
    }

    private void finish(FastExchange exchange, ApiResponse response, boolean sent) {
        exchange.finish(response);
        idleTimeout.resetWriteTimeout();
        serving = false;
        ByteBuf next = pipelined;
        pipelined = Unpooled.EMPTY_BUFFER;
        if (closing || !sent) {
            context.close();
        } else if (next.isReadable()) {
            context.channel().config().setAutoRead(true);
            context.fireChannelRead(next).fireChannelReadComplete();
        }
    }

    /** Vert.x takes this connection for idle, so its shutdown would not wait for the response. */
    @Override
    public void close(ChannelHandlerContext same, ChannelPromise promise) {
        if (!serving || closing || pipelined.isReadable()) {
            context.close(promise);
            return;
        }
        closing = true;
        context.channel().config().setAutoRead(false);
        context.channel().closeFuture().addListener(closed -> promise.trySuccess());
        context.executor().schedule(() -> context.close(), CLOSE_GRACE_SECONDS, TimeUnit.SECONDS);
    }
}
