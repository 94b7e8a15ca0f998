package io.trivet.http.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.TimeUnit;

/**
 * The facts that decide which connection is closed when a node is short of memory or of connections. Only the
 * connection's event loop updates them, but any thread may read them.
 */
final class ConnectionAccount {
    /** A client that transfers 64 KiB per second never falls behind. */
    private static final long NANOS_PER_BYTE = TimeUnit.SECONDS.toNanos(1) / (64 << 10);

    private final Channel channel;
    private volatile boolean trusted;
    private volatile long caughtUpNanos = System.nanoTime();

    /** The bytes that are counted in the {@link ConnectionBudget}. Only the budget changes them. */
    volatile long bytes;

    /** The budget has decided to close this connection, which may still be open on its own event loop. */
    boolean evicted;

    ConnectionAccount(Channel channel) {
        this.channel = channel;
    }

    void trust() {
        trusted = true;
    }

    boolean isTrusted() {
        return trusted;
    }

    /** Call this when it becomes the client's turn to send or to read. */
    void resetDelay() {
        caughtUpNanos = System.nanoTime();
    }

    void onTransfer(long transferred) {
        long now = System.nanoTime();
        caughtUpNanos = now - Math.max(0, now - caughtUpNanos - transferred * NANOS_PER_BYTE);
    }

    /** Returns for how long the client has kept the node waiting. A trickle of bytes hardly shortens that time. */
    long delayNanos(long nowNanos) {
        return Math.max(0, nowNanos - caughtUpNanos);
    }

    /** Closes the socket directly, because the handlers would first try to send what is left. */
    void close() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            first.close();
        }
    }
}
