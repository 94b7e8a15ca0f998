package io.trivet.deploy.local;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The cluster at a glance, as {@code GET /v1/cluster} has it. */
record ClusterOverview(JsonObject json) {
    String clusterId() {
        return json.getString("cluster_id", "");
    }

    long mapVersion() {
        return json.getLong("map_version", 0L);
    }

    int replicas() {
        return json.getInteger("replicas", 0);
    }

    int partitions() {
        return json.getInteger("partitions", 0);
    }

    Optional<String> outageReason() {
        return Optional.ofNullable(json.getString("unavailable_because"));
    }

    /** How much is left; a node that has not seen the order's map does not know yet, and there may be something. */
    int remainingAsOf(long version, int remaining) {
        return mapVersion() < version ? Math.max(1, remaining) : remaining;
    }

    // ---------------------------------------------------------------- progress

    private JsonObject progress() {
        return json.getJsonObject("progress", new JsonObject());
    }

    int moving() {
        return progress().getInteger("moving", 0);
    }

    int remaining() {
        return moving() + progress().getInteger("waiting", 0);
    }

    int underReplicated() {
        return progress().getInteger("under_replicated", 0);
    }

    int unavailable() {
        return progress().getInteger("unavailable", 0);
    }

    /** How fast it goes, and for how long still; nothing while nothing moves. */
    String describeRate() {
        double rate = progress().getDouble("done_per_second", 0.0);
        String text = rate > 0 ? ", %.1f per second".formatted(rate) : "";
        return Optional.ofNullable(progress().getLong("seconds_left"))
                .filter(seconds -> seconds > 0)
                .map(seconds -> text + ", about " + formatDuration(seconds) + " left")
                .orElse(text);
    }

    private static String formatDuration(long seconds) {
        return seconds < 100 ? seconds + " s" : (seconds + 30) / 60 + " min";
    }

    // ---------------------------------------------------------------- workers

    /** A worker as the cluster has it. */
    record Worker(JsonObject json) {
        String name() {
            return json.getString("name", "");
        }

        int number() {
            return json.getInteger("number", -1);
        }

        String status() {
            return json.getString("status", "");
        }

        boolean isUp() {
            return status().equals("UP") && json.getString("database", "").equals("ok");
        }

        boolean isDown() {
            return status().equals("DOWN");
        }

        boolean isRemoved() {
            return json.getString("membership", "").equals("removed");
        }

        /** How many partitions it has, that of the map among them. */
        int replicaCount() {
            return json.getInteger("replicas", 0) + (json.getBoolean("map_voter", false) ? 1 : 0);
        }
    }

    List<Worker> workers() {
        JsonArray nodes = json.getJsonArray("nodes", new JsonArray());
        return IntStream.range(0, nodes.size())
                .mapToObj(nodes::getJsonObject)
                .filter(node -> node.getString("role", "").equals("worker"))
                .map(Worker::new)
                .toList();
    }

    /** Of several that had this name, the last. */
    Optional<Worker> worker(String name) {
        return workers().stream()
                .filter(worker -> worker.name().equals(name))
                .max(Comparator.comparingInt(Worker::number));
    }

    int replicaCount(String name) {
        return worker(name).map(Worker::replicaCount).orElse(0);
    }
}
