package io.trivet.transport.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds free ports below those that Linux hands out, so that nobody else gets a port before its test binds it. */
public final class ClusterTestPorts {
    private static final AtomicInteger NEXT =
            new AtomicInteger(20_000 + (int) (ProcessHandle.current().pid() % 60) * 200);

    private ClusterTestPorts() {}

    public static int choose() throws IOException {
        try (ServerSocket socket = new ServerSocket(NEXT.getAndIncrement(), 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (BindException taken) {
            return choose();
        }
    }

    /** Returns a cluster port whose default bus port is free too. */
    public static int chooseWithBusPort() throws IOException {
        try (ServerSocket bus = new ServerSocket(choose() + 100, 1, InetAddress.getLoopbackAddress())) {
            return bus.getLocalPort() - 100;
        } catch (BindException taken) {
            return chooseWithBusPort();
        }
    }
}
