package io.trivet.local.tools;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;

/** Checks whether TCP ports on the loopback address are free. */
public final class LocalPorts {
    public static final String HOST = "127.0.0.1";

    /** A process that was just killed may hold its ports for a moment. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private LocalPorts() {}

    public static String url(int port) {
        return url(false, port);
    }

    public static String url(boolean https, int port) {
        return (https ? "https://" : "http://") + HOST + ":" + port;
    }

    /** Throws a {@link UserError} that ends with the advice, unless the port is free or becomes free shortly. */
    public static void checkFree(int port, String neededBy, String advice, Cancellation cancellation) {
        Duration remaining = RELEASE_TIMEOUT;
        while (!isFree(port) && !remaining.isNegative() && !cancellation.await(POLL_INTERVAL)) {
            remaining = remaining.minus(POLL_INTERVAL);
        }
        try {
            bind(port);
        } catch (IOException e) {
            throw new UserError("Port " + port + ", which " + neededBy + " needs, is in use by another program ("
                    + e.getMessage() + "). " + advice);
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
            // The real servers set this too, so connections in TIME_WAIT do not block the port.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(HOST), port));
        }
    }
}
