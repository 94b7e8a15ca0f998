package io.trivet.console;

import io.trivet.core.Scheduler;
import io.trivet.http.backend.ClusterInfo;
import io.vertx.core.json.JsonArray;

/** Looks at the cluster four times a second, and tells the audience what has changed. */
public final class Live {
    private static final long TICK = 250;

    private final LiveUpdates audience;
    private final ClusterStateJson cluster;
    private final TrafficSample traffic;
    private final Scheduler timing;
    private final Runnable onLook;
    private boolean stopped;

    /** @param onLook done at each look, whether or not there is an audience */
    public Live(ClusterInfo cluster, LiveUpdates audience, TrafficSample traffic, Scheduler timing, Runnable onLook) {
        this.audience = audience;
        this.cluster = new ClusterStateJson(cluster);
        this.traffic = traffic;
        this.timing = timing;
        this.onLook = onLook;
    }

    public void start() {
        if (!stopped) {
            // The next one first: a look that goes wrong must not be the last.
            timing.schedule(TICK, this::start);
            onLook.run();
            look();
        }
    }

    public void stop() {
        stopped = true;
    }

    private void look() {
        JsonArray passed = traffic.take();
        if (!audience.isEmpty()) {
            refresh();
            audience.publishEvent("traffic", passed.encode());
        }
    }

    /** Also for whoever comes: he has to be told at once how everything is. */
    public void refresh() {
        audience.publishState("cluster", cluster.cluster().encode());
        audience.publishState("nodes", cluster.nodes().encode());
        audience.publishState("partitions", cluster.partitions().encode());
    }
}
