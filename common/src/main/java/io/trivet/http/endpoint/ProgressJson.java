package io.trivet.http.endpoint;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.http.backend.ClusterInfo;
import io.vertx.core.json.JsonObject;

/** How far the cluster is from what is planned for it, and how long that will take. */
public final class ProgressJson {
    private static final double DIGITS = 100;

    private final ClusterInfo cluster;
    private final RebalanceTracker pace;

    public ProgressJson(ClusterInfo cluster, RebalanceTracker pace) {
        this.cluster = cluster;
        this.pace = pace;
    }

    public JsonObject now() {
        RebalanceProgress progress = cluster.progress();
        JsonObject json = new JsonObject()
                .put("moving", progress.moving())
                .put("waiting", progress.waiting())
                .put("under_replicated", progress.underReplicated())
                .put("unavailable", progress.unavailable())
                .put("done_per_second", Math.round(pace.donePerSecond() * DIGITS) / DIGITS);
        pace.secondsLeft(progress.remaining()).ifPresent(seconds -> json.put("seconds_left", seconds));
        return json;
    }
}
