package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;

import io.trivet.core.limit.LimitName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Many connections that send the same bytes and never read. */
final class StalledClients implements AutoCloseable {
    /** On loopback, the kernel would otherwise take megabytes of each response. */
    private static final int SOCKET_BUFFER_BYTES = 2 << 10;

    /** Less than the server's backlog, beyond which a new connection waits for a second. */
    private static final int CONNECTIONS_AT_ONCE = 500;

    private final HttpTestServer server;
    private final List<Socket> sockets = new ArrayList<>();

    StalledClients(HttpTestServer server, int count) {
        this.server = server;
        server.sendBufferBytes = OptionalInt.of(SOCKET_BUFFER_BYTES);
        long before = server.used(LimitName.HTTP_CONNECTIONS);
        while (sockets.size() < count) {
            sockets.add(connect());
            if (sockets.size() % CONNECTIONS_AT_ONCE == 0 || sockets.size() == count) {
                awaitThat(() -> server.used(LimitName.HTTP_CONNECTIONS) >= before + sockets.size());
            }
        }
        server.sendBufferBytes = OptionalInt.empty();
    }

    private Socket connect() {
        try {
            Socket socket = new Socket();
            socket.setReceiveBufferSize(SOCKET_BUFFER_BYTES);
            // A reset frees the port at once.
            socket.setSoLinger(true, 0);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when the server has started to read from every connection. */
    StalledClients send(byte[] bytes) {
        sockets.forEach(socket -> trySend(socket, bytes));
        server.get("/health/live").is(200);
        server.run(() -> {});
        return this;
    }

    private static boolean trySend(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return true;
        } catch (IOException closedByServer) {
            return false;
        }
    }

    @Override
    public void close() {
        for (Socket socket : sockets) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
