package io.trivet.deploy.tools;

import io.trivet.deploy.local.NodeSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;

/** The ports that a cluster needs, looked at before anything is started. */
public final class LocalPorts {
    /** Time for what was killed a moment ago to be wholly gone. */
    private static final Duration LEAVING = Duration.ofSeconds(2);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private LocalPorts() {}

    /** @param remedy what to do where they are not, in a sentence */
    public static void mustBeFree(List<NodeSpec> members, String remedy, Cancellation interruption) {
        for (NodeSpec member : members) {
            member.ports().forEach(port -> mustBeFree(port, member.name(), remedy, interruption));
        }
    }

    public static void mustBeFree(int port, String whose, String remedy, Cancellation interruption) {
        Duration left = LEAVING;
        while (!isFree(port) && !left.isNegative() && !interruption.await(BETWEEN_LOOKS)) {
            left = left.minus(BETWEEN_LOOKS);
        }
        try {
            bind(port);
        } catch (IOException e) {
            throw new UserError("Port " + port + ", which " + whose + " needs, is in use by another program ("
                    + e.getMessage() + "). " + remedy);
        }
    }

    public static boolean isFree(int port) {
        try {
            bind(port);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void bind(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            // As servers do; one whose connections are still fading away is not in the way.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(NodeSpec.HOST), port));
        }
    }
}
