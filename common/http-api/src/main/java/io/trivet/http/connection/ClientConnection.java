package io.trivet.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AttributeKey;
import io.trivet.core.limit.LimitName;
import io.trivet.http.backend.HttpApiSettings;
import io.vertx.core.http.HttpConnection;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * One HTTP connection, with all bytes that wait for its client: unfinished requests and unread responses. The bytes are
 * counted between the socket and the HTTP server of Vert.x, so no route can bypass the count.
 *
 * <pre>
 * socket - TLS - RequestGate   - RequestDecoder - Vert.x
 * socket - TLS - ResponseQueue - encoder        - Vert.x
 * </pre>
 *
 * <p>Use this class only on the connection's event loop.
 */
public final class ClientConnection {
    private static final AttributeKey<ClientConnection> KEY = AttributeKey.valueOf(ClientConnection.class.getName());

    private final ConnectionAccount account;
    private final ConnectionLimiter limiter;
    private final ConnectionBudget budget;
    private final Channel channel;
    private final String address;
    private final RequestGate gate;
    private final ResponseQueue responses;
    private final IdleStateHandler idleTimeout;
    private long uploadBytes;
    private Runnable closeListener = () -> {};

    /**
     * Takes over a connection that has not read anything yet.
     *
     * @param tlsBytes the bytes that TLS holds for this connection
     */
    ClientConnection(
            HttpConnection connection,
            ConnectionAccount account,
            ConnectionLimiter limiter,
            ConnectionBudget budget,
            HttpApiSettings settings,
            LongSupplier tlsBytes) {
        ChannelHandlerContext vertx = HttpServerInternals.handlerContext(connection);
        this.account = account;
        this.limiter = limiter;
        this.budget = budget;
        this.channel = vertx.channel();
        this.address = connection.remoteAddress().hostAddress();
        this.gate = new RequestGate(account, tlsBytes, this::count);
        this.responses = new ResponseQueue(account, settings.timeouts().bodyMillis(), this::count);
        ChannelPipeline pipeline = channel.pipeline();
        this.idleTimeout = pipeline.get(IdleStateHandler.class);
        String decoder = pipeline.context(HttpObjectDecoder.class).name();
        pipeline.addBefore(decoder, null, responses)
                .addBefore(decoder, null, gate)
                .addBefore(vertx.name(), null, gate.responseObserver())
                .replace(decoder, decoder, new RequestDecoder(settings.sizes(), gate));
        channel.attr(KEY).set(this);
        channel.closeFuture().addListener(closed -> dropEverything());
    }

    public static ClientConnection of(HttpConnection connection) {
        return HttpServerInternals.channel(connection).attr(KEY).get();
    }

    /** Returns the client's IP address, which Vert.x would format again for each call. */
    public String address() {
        return address;
    }

    private void count() {
        long bytes = gate.heldBytes() + uploadBytes + responses.heldBytes();
        budget.resize(account, channel.isOpen() ? bytes : 0);
    }

    /** Netty keeps a closed connection until it has read from all the others, which may be thousands. */
    private void dropEverything() {
        gate.drop();
        responses.drop();
        closeListener.run();
        count();
    }

    /** Counts the buffer into which the body of the current request is being read. */
    public void holdUpload(long bytes) {
        uploadBytes = bytes;
        count();
    }

    /** Replaces the earlier listener. The listener must drop what the current request holds. */
    public void onClose(Runnable listener) {
        closeListener = listener;
    }

    /**
     * Call this when a request has proven that the client is a user, and not a stranger. Returns the limit that
     * refuses that user a further connection, if there is one.
     */
    public Optional<LimitName> trust(String user) {
        return account.user().equals(user) ? Optional.empty() : limiter.claim(account, user);
    }

    public boolean isTrusted() {
        return account.isTrusted();
    }

    /** Leaves the rest of the current request unread until {@link #resume}. */
    public void pause() {
        gate.setPaused(true);
    }

    public void resume() {
        gate.setPaused(false);
    }

    /**
     * Offers the input between two requests to a handler, before Vert.x sees it. A handler that accepts the input must
     * copy it, and call {@link #respondDirectly} once.
     */
    public void serveDirectly(Predicate<ByteBuf> handler) {
        gate.setShortcut(input -> {
            boolean accepted = handler.test(input);
            if (accepted) {
                idleTimeout.resetReadTimeout();
            }
            return accepted;
        });
    }

    /** The next response of Vert.x says {@code Connection: close}, and the connection closes after it. */
    public void closeAfterResponse() {
        gate.closeAfterResponse();
    }

    /** While the condition is false, each response acts as after {@link #closeAfterResponse}. */
    public void keepOnlyWhile(BooleanSupplier condition) {
        gate.keepOnlyWhile(condition);
    }

    /** Sends a whole response. The head must be encoded, including the empty line at its end. */
    public ChannelFuture respondDirectly(byte[] head, byte[] body) {
        idleTimeout.resetWriteTimeout();
        return gate.respondDirectly(Unpooled.wrappedBuffer(head, body));
    }

    public boolean isOpen() {
        return channel.isOpen();
    }

    /** Closes the connection and drops its unsent bytes. A normal close would wait until the client has read them. */
    public void abort() {
        account.close();
    }
}
