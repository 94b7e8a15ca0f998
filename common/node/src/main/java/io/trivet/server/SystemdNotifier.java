package io.trivet.server;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd when the node has started, so that {@code systemctl restart} returns only then. Afterwards it keeps the
 * line that {@code systemctl status} shows up to date.
 */
final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

    private static final long POLL_MILLIS = 250;
    private static final long SEND_SECONDS = 10;

    /** A node without a quorum must not block the command that goes on to start the other nodes. */
    private static final long MAX_POLLS_WITHOUT_QUORUM = 5_000 / POLL_MILLIS;

    /** A worker also waits until others have verified its database. It joins only once that database works. */
    private static final long MAX_POLLS_JOINED = 60_000 / POLL_MILLIS;

    private final Vertx vertx;
    private final NodeServer server;
    private String reported = "";
    private boolean started;
    private long pollsJoined;
    private long pollsWithoutQuorum;

    private SystemdNotifier(Vertx vertx, NodeServer server) {
        this.vertx = vertx;
        this.server = server;
    }

    static void startIfAsked(Vertx vertx, NodeServer server) {
        if (System.getenv("NOTIFY_SOCKET") != null) {
            new SystemdNotifier(vertx, server).pollLater();
        }
    }

    private void pollLater() {
        vertx.setTimer(
                started ? 10 * POLL_MILLIS : POLL_MILLIS,
                timer -> vertx.executeBlocking(this::poll, false)
                        .onFailure(
                                cause -> LOG.warn("Cannot report this node's state to systemd: {}", cause.getMessage()))
                        .onComplete(done -> pollLater()));
    }

    private Void poll() throws IOException, InterruptedException {
        String problems = String.join("; ", server.gateway().problems());
        String status = (problems.isEmpty() ? "Ready" : "Not ready: " + problems.replace('\n', ' '))
                + (server.isNeeded() ? "; " + NodeServer.NEEDED : "");
        pollsJoined += server.gateway().hasJoined() ? 1 : 0;
        pollsWithoutQuorum = server.gateway().lacksQuorum() ? pollsWithoutQuorum + 1 : 0;
        boolean waitsForOthers = pollsWithoutQuorum > MAX_POLLS_WITHOUT_QUORUM || pollsJoined > MAX_POLLS_JOINED;
        if (!started && (problems.isEmpty() || waitsForOthers)) {
            send("READY=1\nSTATUS=" + status);
            started = true;
            LOG.info("The node has started. {}", status);
        } else if (!status.equals(reported)) {
            send("STATUS=" + status);
        }
        reported = status;
        return null;
    }

    /** Java cannot send a datagram to a Unix socket. */
    private static void send(String message) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder("systemd-notify", message).inheritIO().start();
        process.waitFor(SEND_SECONDS, TimeUnit.SECONDS);
        process.destroy();
    }
}
