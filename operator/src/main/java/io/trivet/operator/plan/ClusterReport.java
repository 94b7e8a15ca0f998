package io.trivet.operator.plan;

import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The answer of one node to {@code /v1/cluster}.
 *
 * @param current false if another node has a newer cluster map, in which more workers may exist
 * @param workers all workers in the cluster map that were not removed, the oldest first
 * @param outage says what has no quorum
 */
public record ClusterReport(
        String id,
        boolean current,
        List<Worker> workers,
        int moving,
        int underReplicated,
        int unavailable,
        Optional<String> outage,
        Releases releases) {

    /**
     * @param names those of the live nodes
     * @param finalizable whether all nodes run a release that waits for its finalization
     */
    public record Releases(String names, boolean finalizable) {}

    /**
     * One database in the cluster map. A name occurs twice after a pod has got an empty disk.
     *
     * @param healthy whether the worker is up, and can use its database
     */
    public record Worker(
            String name, int number, String zone, boolean healthy, boolean draining, int replicas, boolean mapVoter) {
        boolean isEmpty() {
            return replicas == 0 && !mapVoter;
        }
    }

    public static ClusterReport of(JsonObject json) {
        List<JsonObject> nodes =
                json.getJsonArray("nodes").stream().map(JsonObject.class::cast).toList();
        List<JsonObject> live = nodes.stream()
                .filter(node -> node.getString("status").equals("UP"))
                .toList();
        List<Worker> workers = nodes.stream()
                .filter(node -> !node.getString("membership", "removed").equals("removed"))
                .map(node -> new Worker(
                        node.getString("name"),
                        node.getInteger("number"),
                        node.getString("zone"),
                        live.contains(node) && node.getString("database").equals("ok"),
                        node.getString("membership").equals("draining"),
                        node.getInteger("replicas"),
                        node.getBoolean("map_voter")))
                .sorted(Comparator.comparingInt(Worker::number))
                .toList();
        JsonObject progress = json.getJsonObject("progress");
        // A starting worker is listed without its replicas. They count as missing, or its disk would look unused.
        int unlisted = json.getInteger("partitions") * json.getInteger("replicas")
                - workers.stream().mapToInt(Worker::replicas).sum();
        return new ClusterReport(
                json.getString("cluster_id"),
                live.stream().allMatch(node -> node.getLong("map_version") <= json.getLong("map_version")),
                workers,
                progress.getInteger("moving"),
                Math.max(progress.getInteger("under_replicated"), Math.min(unlisted, json.getInteger("partitions"))),
                progress.getInteger("unavailable"),
                Optional.ofNullable(json.getString("unavailable_because")),
                releases(live, json.getJsonObject("upgrade")));
    }

    private static Releases releases(List<JsonObject> live, JsonObject upgrade) {
        String names = live.stream()
                .map(node -> node.getString("version"))
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
        return new Releases(names, upgrade != null && !upgrade.containsKey("obstacle"));
    }

    List<Worker> workersNamed(String name) {
        return workers.stream().filter(worker -> worker.name().equals(name)).toList();
    }

    boolean isReplaced(Worker worker) {
        return workersNamed(worker.name()).stream().anyMatch(other -> other.number() > worker.number());
    }
}
