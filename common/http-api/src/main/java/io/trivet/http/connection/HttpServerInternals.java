package io.trivet.http.connection;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.core.net.impl.ConnectionBase;

/** Holds this module's uses of the internal classes of Vert.x. Check them when you upgrade Vert.x. */
public final class HttpServerInternals {
    private HttpServerInternals() {}

    public static Channel channel(HttpConnection connection) {
        return ((ConnectionBase) connection).channel();
    }

    /** Returns the position of Vert.x in the channel's pipeline. */
    static ChannelHandlerContext handlerContext(HttpConnection connection) {
        return ((ConnectionBase) connection).channelHandlerContext();
    }

    /** Runs the task at once in the connection's context. {@code runOnContext} would queue it. */
    public static void dispatch(HttpConnection connection, Runnable task) {
        ((ConnectionBase) connection).context().dispatch(task);
    }

    /** Passes the failure to the exception handler of the connection's context. */
    public static void reportException(HttpConnection connection, Throwable failure) {
        ((ConnectionBase) connection).context().reportException(failure);
    }

    /** {@code Buffer.buffer} would copy the bytes. */
    public static Buffer wrap(byte[] bytes) {
        return BufferInternal.buffer(Unpooled.wrappedBuffer(bytes));
    }

    /**
     * Returns a view of the request that makes a router match this path and skip its check of the Host header. Vert.x
     * finds a path in the query of {@code http://host?/path}, and throws an error for some malformed IPv6 addresses.
     */
    public static HttpServerRequest forRouter(HttpServerRequest request, String path) {
        return new HttpServerRequestWrapper((HttpServerRequestInternal) request) {
            @Override
            public String path() {
                return path;
            }

            @Override
            public boolean isValidAuthority() {
                return true;
            }
        };
    }
}
