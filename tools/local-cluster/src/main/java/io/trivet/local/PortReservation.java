package io.trivet.local;

import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Free ports for a cluster of up to nine workers and three controllers. An open socket keeps other test clusters away
 * from all these ports, even while a node is down.
 */
record PortReservation(ClusterSpec spec, ServerSocket socket) implements AutoCloseable {
    /** All derived ports stay below 32,768, where the ports for outgoing connections begin. */
    private static final int FIRST_PORT = 10_000;

    private static final int RANGES = 90;

    static PortReservation of(TestKitSpec wanted) {
        int first = ThreadLocalRandom.current().nextInt(RANGES);
        return IntStream.range(first, first + RANGES)
                .mapToObj(range -> tryReserve(wanted.onPort(firstPortOf(range % RANGES))))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new UserError("Cannot find free ports for a cluster. Close other test clusters."));
    }

    /** The ports of a cluster's controllers are 100 apart, so ten clusters interleave within 300 ports. */
    private static int firstPortOf(int range) {
        return FIRST_PORT + range / 10 * 300 + range % 10 * 10;
    }

    private static Optional<PortReservation> tryReserve(ClusterSpec spec) {
        try {
            ServerSocket socket = new ServerSocket(spec.faultServerPort(), 1, InetAddress.getByName(LocalPorts.HOST));
            if (spec.nodes().stream().flatMap(node -> node.ports().stream()).allMatch(LocalPorts::isFree)) {
                return Optional.of(new PortReservation(spec, socket));
            }
            socket.close();
            return Optional.empty();
        } catch (IOException reserved) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
