package io.trivet.benchmark.system;

import io.vertx.core.json.JsonObject;

/**
 * What the controller that keeps the map says of the cluster.
 *
 * @param down whether it has declared the worker down
 * @param underReplicated partitions with fewer copies on live workers than there should be
 * @param pendingMoves partitions that are being moved, or wait for it
 */
record RecoveryProgress(boolean down, int underReplicated, int pendingMoves) {
    /** @param cluster what {@code GET /v1/cluster} answers */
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

    /** And what it held is known to be missing. */
    boolean isDeclaredDown() {
        return down && underReplicated > 0;
    }

    boolean isFullyReplicated() {
        return underReplicated == 0 && pendingMoves == 0;
    }
}
