package io.trivet.benchmark.system;

import io.vertx.core.json.JsonObject;

/**
 * The active controller's view of the recovery.
 *
 * @param down whether the lost worker has the status DOWN
 * @param pendingMoves the number of partitions that are moving or waiting to move
 */
public record RecoveryProgress(boolean down, int underReplicated, int pendingMoves) {
    /**
     * @param cluster the response to {@code GET /v1/cluster}
     */
    static RecoveryProgress of(JsonObject cluster, String worker) {
        JsonObject progress = cluster.getJsonObject("progress");
        boolean down = cluster.getJsonArray("nodes").stream()
                .map(JsonObject.class::cast)
                .anyMatch(node -> worker.equals(node.getString("name")) && "DOWN".equals(node.getString("status")));
        return new RecoveryProgress(
                down,
                progress.getInteger("under_replicated"),
                progress.getInteger("moving") + progress.getInteger("waiting"));
    }

    /** Also requires under-replicated partitions. Otherwise the recovery would look complete before it began. */
    boolean isDeclaredDown() {
        return down && underReplicated > 0;
    }

    public boolean isFullyReplicated() {
        return underReplicated == 0 && pendingMoves == 0;
    }
}
