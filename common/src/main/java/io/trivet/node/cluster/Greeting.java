package io.trivet.node.cluster;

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
    private static final byte[] HELLO = Protocols.CLUSTER.getBytes(StandardCharsets.US_ASCII);

    /** Milliseconds. The kernel accepts a connection at once, however busy the node is. */
    private static final int CONNECT_LIMIT = 300;

    private Greeting() {}

    /** Waits up to {@code limit} milliseconds until every node that accepts a connection has answered. */
    static void awaitAnswers(List<HostPort> nodes, int limit) {
        greet(nodes, CONNECT_LIMIT, limit);
    }

    /**
     * Who refuses the connection is not left out: Hazelcast waits for nobody there, and notices who comes.
     *
     * @param limit milliseconds for the connection, and again for the answer
     */
    static List<HostPort> withoutTheSilent(List<HostPort> members, int limit) {
        return greet(members, limit, limit);
    }

    private static List<HostPort> greet(List<HostPort> members, int connectLimit, int limit) {
        List<CompletableFuture<Optional<HostPort>>> greeted = members.stream()
                .map(member -> CompletableFuture.supplyAsync(
                        () -> Optional.of(member).filter(each -> !isSilent(each, connectLimit, limit)),
                        Greeting::onAThread))
                .toList();
        // All are under way before the first is waited for.
        return greeted.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    private static void onAThread(Runnable greeting) {
        Thread thread = new Thread(greeting, "trivet-greeting");
        thread.setDaemon(true);
        thread.start();
    }

    private static boolean isSilent(HostPort member, int connectLimit, int limit) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(member.host(), member.port()), connectLimit);
            socket.setSoTimeout(limit);
            socket.getOutputStream().write(HELLO);
            socket.getInputStream().readNBytes(HELLO.length);
            return false;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
