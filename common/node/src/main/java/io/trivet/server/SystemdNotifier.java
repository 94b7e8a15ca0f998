package io.trivet.server;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd when the node has started, so that {@code systemctl restart} returns only then. Afterwards it keeps the
 * line that {@code systemctl status} shows up to date. Its methods block.
 */
final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

    private static final long POLL_MILLIS = 250;
    private static final long SEND_SECONDS = 10;

    /** A node without a quorum must not block the command that goes on to start the other nodes. */
    private static final long MAX_POLLS_WITHOUT_QUORUM = 5_000 / POLL_MILLIS;

    /** A worker also waits until others have verified its database. It joins only once that database works. */
    private static final long MAX_POLLS_JOINED = 60_000 / POLL_MILLIS;

    private SystemdNotifier() {}

    /** Returns at once if systemd does not ask for reports. Otherwise it runs until the process ends. */
    static void follow(NodeServer server) throws InterruptedException {
        GatewayServer node = server.gateway();
        String reported = "";
        boolean started = false;
        long joined = 0;
        long withoutQuorum = 0;
        while (System.getenv("NOTIFY_SOCKET") != null) {
            String problems = String.join("; ", node.problems());
            String status = problems.isEmpty() ? "Ready" : "Not ready: " + problems.replace('\n', ' ');
            status += server.isNeeded() ? "; " + NodeServer.NEEDED : "";
            joined += node.hasJoined() ? 1 : 0;
            withoutQuorum = node.lacksQuorum() ? withoutQuorum + 1 : 0;
            if (!started
                    && (problems.isEmpty() || withoutQuorum > MAX_POLLS_WITHOUT_QUORUM || joined > MAX_POLLS_JOINED)) {
                started = true;
                LOG.info("The node has started. {}", status);
                send("READY=1\nSTATUS=" + status);
            } else if (!status.equals(reported)) {
                send("STATUS=" + status);
            }
            reported = status;
            TimeUnit.MILLISECONDS.sleep(started ? 10 * POLL_MILLIS : POLL_MILLIS);
        }
    }

    /** Java 17 cannot send a datagram to a Unix socket. */
    private static void send(String message) throws InterruptedException {
        try {
            Process process =
                    new ProcessBuilder("systemd-notify", message).inheritIO().start();
            process.waitFor(SEND_SECONDS, TimeUnit.SECONDS);
            process.destroy();
        } catch (IOException e) {
            LOG.warn("Cannot report this node's state to systemd: {}", e.getMessage());
        }
    }
}
