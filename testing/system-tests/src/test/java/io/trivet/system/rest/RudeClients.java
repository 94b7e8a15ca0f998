package io.trivet.system.rest;

import io.trivet.local.tools.LocalPorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Clients that send a request, never read the response, and reset the connection. They use plain sockets, because the
 * clients of Vert.x wait for their unsent bytes before they close.
 */
final class RudeClients {
    private static final long RETRY_MILLIS = 10;
    private static final int MAX_TRIES = 200;

    private final Vertx vertx;
    private final List<Integer> ports;
    private final Optional<TlsHangUps> tls;
    private final Set<SocketChannel> open = ConcurrentHashMap.newKeySet();
    private final LongAdder sent = new LongAdder();

    /** @param tls is present if the nodes use TLS. Only {@code abandon} works then. */
    RudeClients(Vertx vertx, List<Integer> ports, Optional<TlsHangUps> tls) {
        this.vertx = vertx;
        this.ports = ports;
        this.tls = tls;
    }

    /** Keeps the connection until {@link #resetAll}. */
    Future<SocketChannel> hold(HttpCall call) {
        return hold(portOf(call), call.bytes());
    }

    Future<SocketChannel> hold(int port, byte[] bytes) {
        try {
            SocketChannel socket = SocketChannel.open()
                    .setOption(StandardSocketOptions.SO_RCVBUF, 4 * LoadData.KIB)
                    .setOption(StandardSocketOptions.SO_LINGER, 0);
            open.add(socket);
            socket.configureBlocking(false);
            socket.connect(new InetSocketAddress(LocalPorts.HOST, port));
            return write(socket, ByteBuffer.wrap(bytes), MAX_TRIES).map(socket);
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
    }

    private Future<Void> write(SocketChannel socket, ByteBuffer bytes, int triesLeft) {
        try {
            if (socket.finishConnect() && socket.write(bytes) > 0 && !bytes.hasRemaining()) {
                sent.increment();
            } else if (triesLeft > 0) {
                return vertx.timer(RETRY_MILLIS).compose(later -> write(socket, bytes, triesLeft - 1));
            }
        } catch (IOException closedByTheNode) {
            reset(socket);
        }
        return Future.succeededFuture();
    }

    Future<Void> abandon(HttpCall call, long afterMillis) {
        return abandon(portOf(call), call.bytes(), afterMillis);
    }

    Future<Void> abandon(int port, byte[] bytes, long afterMillis) {
        if (tls.isPresent()) {
            return tls.get().abandon(port, bytes, afterMillis, sent::increment);
        }
        return hold(port, bytes)
                .compose(socket -> vertx.timer(Math.max(1, afterMillis)).onSuccess(late -> reset(socket)));
    }

    private int portOf(HttpCall call) {
        return call.port().orElseGet(() -> LoadData.anyOf(ports));
    }

    long sentRequests() {
        return sent.sum();
    }

    void resetAll() {
        open.forEach(this::reset);
    }

    private void reset(SocketChannel socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
