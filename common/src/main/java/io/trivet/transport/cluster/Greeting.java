package io.trivet.transport.cluster;

import com.hazelcast.internal.nio.Protocols;
import io.trivet.settings.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Tells who is frozen: its system takes connections all the same, but nobody says a word. A member of Hazelcast answers
 * whoever connects and names the protocol by naming it too, before it wants to know anything else.
 */
final class Greeting {
    private static final byte[] HANDSHAKE = Protocols.CLUSTER.getBytes(StandardCharsets.US_ASCII);

    /** Milliseconds. The kernel accepts a connection at once, however busy the node is. */
    private static final int CONNECT_TIMEOUT_MILLIS = 300;

    private Greeting() {}

    /** Waits up to {@code limit} milliseconds until every node that accepts a connection has answered. */
    static void awaitAnswers(List<HostPort> nodes, int timeoutMillis) {
        probe(nodes, CONNECT_TIMEOUT_MILLIS, timeoutMillis);
    }

    /**
     * Who refuses the connection is not left out: Hazelcast waits for nobody there, and notices who comes.
     *
     * @param timeoutMillis milliseconds for the connection, and again for the answer
     */
    static List<HostPort> withoutFrozen(List<HostPort> nodes, int timeoutMillis) {
        return probe(nodes, timeoutMillis, timeoutMillis);
    }

    private static List<HostPort> probe(List<HostPort> nodes, int connectTimeoutMillis, int timeoutMillis) {
        List<CompletableFuture<Optional<HostPort>>> probes = nodes.stream()
                .map(node -> CompletableFuture.supplyAsync(
                        () -> Optional.of(node).filter(each -> !timesOut(each, connectTimeoutMillis, timeoutMillis)),
                        Greeting::runOnNewThread))
                .toList();
        // All are under way before the first is waited for.
        return probes.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    private static void runOnNewThread(Runnable task) {
        Thread thread = new Thread(task, "trivet-greeting");
        thread.setDaemon(true);
        thread.start();
    }

    private static boolean timesOut(HostPort node, int connectTimeoutMillis, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.port()), connectTimeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(HANDSHAKE);
            socket.getInputStream().readNBytes(HANDSHAKE.length);
            return false;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
