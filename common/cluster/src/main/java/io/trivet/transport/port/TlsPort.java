package io.trivet.transport.port;

import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.tls.HandshakeLimit;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the handshakes of one cluster port, and limits their number and duration. This class is thread-safe. */
public final class TlsPort {
    static final int MAX_HANDSHAKES = 256;

    private static final Logger LOG = LoggerFactory.getLogger(TlsPort.class);

    private final String name;
    private final TlsCodec.Source codecs;
    private final ScheduledExecutorService thread;
    private final Duration timeout;

    /** Each handshake of an accepted connection costs 1. */
    private final HandshakeLimit<TlsHandshake> limit;

    public TlsPort(
            String name,
            TlsCodec.Source codecs,
            ScheduledExecutorService thread,
            Duration timeout,
            LimitRegistry limits) {
        this.limit = new HandshakeLimit<>(
                limits.open(LimitName.NODE_HANDSHAKES, MAX_HANDSHAKES), HandshakeLimit.Weight.COST);
        this.name = name;
        this.codecs = codecs;
        this.thread = thread;
        this.timeout = timeout;
    }

    /** Prepares the handshake of an outgoing connection. Its timeout is silent, because the node may be frozen. */
    TlsHandshake connect(InetSocketAddress remote, TlsHandshake.Connection connection) {
        TlsHandshake handshake = new TlsHandshake("to " + name + " at " + remote, true, codecs, thread, connection);
        onTimeout(handshake, handshake::abort);
        return handshake;
    }

    /** Waits for the handshake of a connection that this node has accepted. */
    TlsHandshake accept(InetSocketAddress remote, TlsHandshake.Connection connection) {
        TlsHandshake handshake = new TlsHandshake("from " + remote + " to " + name, false, codecs, thread, connection);
        limit.update(handshake, remote.getAddress(), 1)
                .forEach(evicted -> abort(evicted, "more than " + MAX_HANDSHAKES + " TLS handshakes are unfinished"));
        handshake.onEnd(() -> limit.remove(handshake));
        onTimeout(handshake, () -> abort(handshake, "its TLS handshake took over " + timeout.toMillis() + " ms"));
        return handshake;
    }

    private void onTimeout(TlsHandshake handshake, Runnable action) {
        ScheduledFuture<?> timer = thread.schedule(action, timeout.toMillis(), TimeUnit.MILLISECONDS);
        handshake.onEnd(() -> timer.cancel(false));
    }

    private static void abort(TlsHandshake handshake, String reason) {
        LOG.warn("Closed a connection {}: {}. Check that only nodes can reach this port.", handshake, reason);
        handshake.abort();
    }
}
