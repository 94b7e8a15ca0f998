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

    /** Waits until each mirror has been current once. Values may expire meanwhile, so all at once could take long. */
    Optional<String> awaitCurrent(NodeCluster cluster, long maxMillis) {
        List<SimWatchClient> behind = new ArrayList<>(clients);
        cluster.await(maxMillis, () -> {
            behind.removeIf(client -> client.difference().isEmpty());
            return behind.isEmpty();
        });
        return behind.stream().flatMap(client -> client.difference().stream()).findFirst();
    }
}
