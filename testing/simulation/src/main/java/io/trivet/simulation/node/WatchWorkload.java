package io.trivet.simulation.node;

import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds watch clients to a run. {@link NodeSettings} makes the change buffers tiny, so that they overflow. */
final class WatchWorkload {
    private static final int CLIENTS = 3;

    private final List<SimWatchClient> clients = new ArrayList<>();

    void start(NodeCluster cluster, SeededRandom random) {
        for (int i = 0; i < CLIENTS; i++) {
            SimWatchClient client = new SimWatchClient(cluster, random.fork(), i);
            clients.add(client);
            client.start();
        }
    }

    void stop() {
        clients.forEach(SimWatchClient::stop);
    }

    boolean isDone() {
        return difference().isEmpty();
    }

    /** Describes the first client whose mirror differs from the cluster's state. */
    Optional<String> difference() {
        return clients.stream().flatMap(client -> client.difference().stream()).findFirst();
    }
}
