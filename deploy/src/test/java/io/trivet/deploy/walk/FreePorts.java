package io.trivet.deploy.walk;

import io.trivet.deploy.tools.LocalPorts;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Where there is room for a cluster that deploy/local runs. */
final class FreePorts {
    static final int CONTROLLER_PORT_STEP = 100;
    static final int MAX_WORKERS = 9;
    /**
     * All that is derived from such a port lies below those that the system hands out by itself: a worker that comes
     * later would find one of them taken by a connection.
     */
    private static final int MIN_BASE_PORT = 9_000;

    private static final int MAX_BASE_PORT = 12_500;
    private static final List<Integer> PORT_OFFSETS = List.of(0, 10_000, 20_000);
    private static final int PORT_ATTEMPTS = 50;

    private FreePorts() {}

    /** That of the first controller, with room for those that are derived from it. */
    static int findBasePort(int controllers) {
        for (int i = 0; i < PORT_ATTEMPTS; i++) {
            int port = ThreadLocalRandom.current().nextInt(MIN_BASE_PORT, MAX_BASE_PORT);
            if (PORT_OFFSETS.stream()
                    .flatMapToInt(offset -> IntStream.range(0, controllers)
                            .map(each -> port + offset + each * CONTROLLER_PORT_STEP)
                            .flatMap(from -> IntStream.rangeClosed(from, from + MAX_WORKERS)))
                    .allMatch(LocalPorts::isFree)) {
                return port;
            }
        }
        throw new IllegalStateException("no ports");
    }
}
