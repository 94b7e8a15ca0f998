package io.trivet.transport.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Finds free ports. */
public final class ClusterTestPorts {
    private ClusterTestPorts() {}

    public static int chooseOtherThan(int taken) throws IOException {
        int port = choose();
        return port == taken ? chooseOtherThan(taken) : port;
    }

    public static int choose() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
