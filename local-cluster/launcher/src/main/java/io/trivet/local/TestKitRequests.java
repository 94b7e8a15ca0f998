package io.trivet.local;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The HTTP requests of the test kit. Each is repeated for a while, because a test may just have caused a fault. */
record TestKitRequests(ClusterApiClient api, Cancellation cancellation) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    String leaderOf(String key) {
        String path = "/v1/mapping?key="
                + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
        return await(
                "The key '" + key + "' has no leader",
                () -> api.fetchFromEachNode(path).findFirst().map(json -> json.getString("leader")));
    }

    /** A list makes every partition elect its leader at once. An idle partition would wait for two seconds. */
    void electLeaders(ManagedProcess onlyNode) {
        await(
                onlyNode.name() + " does not serve requests",
                () -> onlyNode.isRunning()
                        ? api.fetchFromEachNode("/v1/kv?limit=1&timeout=200ms").findFirst()
                        : Optional.of(new JsonObject()));
    }

    /** Waits until the given number of nodes see all workers up and all partitions available. */
    void awaitHealthy(int nodes) {
        await(
                "Some nodes still miss a worker or a partition",
                () -> Optional.of(countHealthyViews()).filter(views -> views == nodes));
    }

    private long countHealthyViews() {
        return api.fetchFromEachNode("/v1/cluster")
                .map(ClusterOverview::new)
                .filter(view ->
                        view.unavailable() == 0 && view.workers().stream().allMatch(ClusterOverview.Worker::isUp))
                .count();
    }

    void deleteAllKeys() {
        await(
                "Keys are left, perhaps because a client still writes,",
                () -> deleteOnePage().filter(found -> found == 0));
    }

    /** Returns the number of keys that were found, or nothing if the keys cannot be listed now. */
    private Optional<Integer> deleteOnePage() {
        ClusterApiClient.Response page = api.sendCommand("GET", "/v1/kv?limit=1000");
        if (page.isRetryable()) {
            return Optional.empty();
        }
        JsonArray keys = Optional.ofNullable(page.json().getJsonArray("keys"))
                .orElseThrow(() -> new UserError("Cannot list the keys: " + page.detail()));
        JsonArray operations = new JsonArray();
        keys.forEach(
                entry -> operations.add(JsonObject.of("op", "delete", "key", ((JsonObject) entry).getString("key"))));
        if (!operations.isEmpty()) {
            // If a delete fails, its key is on the next page again.
            api.sendCommand("POST", "/v1/batch", Optional.of(JsonObject.of("operations", operations)));
        }
        return Optional.of(keys.size());
    }

    private <T> T await(String failure, Supplier<Optional<T>> attempt) {
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < TIMEOUT.toNanos()) {
            Optional<T> result = attempt.get();
            if (result.isPresent()) {
                return result.get();
            }
            cancellation.sleep(POLL_INTERVAL);
        }
        throw new UserError(failure + " after " + TIMEOUT.toSeconds() + " s.");
    }
}
