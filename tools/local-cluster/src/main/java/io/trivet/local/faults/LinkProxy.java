package io.trivet.local.faults;

import io.trivet.local.tools.LocalPorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Forwards TCP connections to the nodes of another local site, and closes them while the link is cut. */
final class LinkProxy implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 64;
    private static final int BUFFER_BYTES = 16_384;
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
    private static final int IDLE_TIMEOUT_MILLIS = 120_000;

    private final ServerSocket server;
    private final Supplier<List<Integer>> targetPorts;
    private final BooleanSupplier isCut;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final AtomicInteger nextTarget = new AtomicInteger();

    LinkProxy(int port, Supplier<List<Integer>> targetPorts, BooleanSupplier isCut) throws IOException {
        this.server = new ServerSocket(port, MAX_CONNECTIONS, InetAddress.getByName(LocalPorts.HOST));
        this.targetPorts = targetPorts;
        this.isCut = isCut;
    }

    /** Returns the port on which the proxy listens. */
    int start() {
        inBackground(this::acceptAll);
        return server.getLocalPort();
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "link-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void acceptAll() {
        try {
            while (true) {
                Socket client = server.accept();
                if (connections.tryAcquire()) {
                    inBackground(() -> serve(client));
                } else {
                    client.close();
                }
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket node = connect()) {
            inBackground(() -> copy(node, client));
            copy(client, node);
        } catch (IOException siteIsDown) {
            // The client sees that its connection is closed.
        } finally {
            connections.release();
        }
    }

    /** Each connection starts with another node, so that a retry avoids a paused node. */
    private Socket connect() throws IOException {
        List<Integer> ports = targetPorts.get();
        int first = nextTarget.getAndIncrement();
        for (int i = 0; i < ports.size(); i++) {
            Socket node = new Socket();
            try {
                int port = ports.get(Math.floorMod(first + i, ports.size()));
                node.connect(new InetSocketAddress(LocalPorts.HOST, port), CONNECT_TIMEOUT_MILLIS);
                return node;
            } catch (IOException nodeIsDown) {
                node.close();
            }
        }
        throw new IOException("No node accepts a connection.");
    }

    /** Checks the link after each read, so that nothing passes that was sent after the cut. */
    private void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.setSoTimeout(IDLE_TIMEOUT_MILLIS);
            to.setTcpNoDelay(true);
            InputStream input = from.getInputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = input.read(buffer); count > 0 && !isCut.getAsBoolean(); count = input.read(buffer)) {
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException broken) {
            // Both sides see that their connection is closed.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
