package io.trivet.transport.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds free ports below those that Linux hands out, so that nobody else gets a port before its test binds it. */
public final class ClusterTestPorts {
    private static final AtomicInteger NEXT =
            new AtomicInteger(20_000 + (int) (ProcessHandle.current().pid() % 120) * 100);

    private ClusterTestPorts() {}

    public static int choose() throws IOException {
        try (ServerSocket socket = new ServerSocket(NEXT.getAndIncrement(), 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (BindException taken) {
            return choose();
        }
    }
}
