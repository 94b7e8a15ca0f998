package io.trivet.system.rest;

import io.trivet.local.tools.LocalPorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.TrustOptions;
import java.util.concurrent.TimeUnit;

/** Abandons requests to nodes that use TLS, which the plain sockets of {@link RudeClients} cannot reach. */
final class TlsHangUps {
    /** The time to connect, and again to send a request. */
    private static final int TIMEOUT_MILLIS = 2_000;

    private final Vertx vertx;
    private final NetClient client;

    TlsHangUps(Vertx vertx, TrustOptions trust) {
        this.vertx = vertx;
        client = vertx.createNetClient(new NetClientOptions()
                .setSsl(true)
                .setTrustOptions(trust)
                .setHostnameVerificationAlgorithm("HTTPS")
                .setConnectTimeout(TIMEOUT_MILLIS)
                .setSoLinger(0));
    }

    /** Never fails, because a node may be down or may drop the connection. */
    Future<Void> abandon(int port, byte[] bytes, long afterMillis, Runnable onSent) {
        return client.connect(port, LocalPorts.HOST)
                .compose(socket -> send(socket, bytes)
                        .onSuccess(sent -> onSent.run())
                        .compose(sent -> vertx.timer(Math.max(1, afterMillis)))
                        .onComplete(late -> socket.close()))
                .otherwiseEmpty();
    }

    private static Future<Void> send(NetSocket socket, byte[] bytes) {
        socket.exceptionHandler(ignored -> {}).pause();
        return socket.write(Buffer.buffer(bytes)).timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }
}
