package io.trivet.simulation.cluster;

import io.trivet.core.Scheduler;
import io.trivet.core.watch.WatchFeed;
import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds watch clients to a run. The change buffers are tiny, so that they overflow. */
final class WatchWorkload {
    private static final int CLIENTS = 3;

    private final SeededRandom random;
    private final WatchFeed.Limits limits;
    private final List<SimWatchClient> clients = new ArrayList<>();

    WatchWorkload(SeededRandom random) {
        this.random = random;
        this.limits = new WatchFeed.Limits(random.between(1, 6), 256 << 10, random.oneIn(2) ? 0 : 64);
    }

    WatchFeed newWatchFeed(Scheduler scheduler) {
        return new WatchFeed(scheduler, limits);
    }

    void start(SimCluster cluster) {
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
