package io.trivet.local;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The response of {@code GET /v1/cluster}. */
record ClusterOverview(JsonObject json) {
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

    /** Returns at least 1 if this overview predates the map version, because it cannot show that version's work yet. */
    int remainingAsOf(long version, int remaining) {
        return mapVersion() < version ? Math.max(1, remaining) : remaining;
    }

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

    /** Returns null if the cluster has no estimate. */
    Integer secondsLeft() {
        return progress().getInteger("seconds_left");
    }

    /** Returns a suffix such as ", 2.5 per second, about 3 s left", or an empty string if nothing is moving. */
    String describeRate() {
        double rate = progress().getDouble("done_per_second", 0.0);
        String text = rate > 0 ? ", %.1f per second".formatted(rate) : "";
        return Optional.ofNullable(secondsLeft())
                .filter(seconds -> seconds > 0)
                .map(seconds -> text + ", about " + formatDuration(seconds) + " left")
                .orElse(text);
    }

    private static String formatDuration(long seconds) {
        return seconds < 100 ? seconds + " s" : (seconds + 30) / 60 + " min";
    }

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

        /** Counts a replica of the cluster map too. */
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

    /** Returns the newest worker with this name, because a replacement reuses the name. */
    Optional<Worker> worker(String name) {
        return workers().stream()
                .filter(worker -> worker.name().equals(name))
                .max(Comparator.comparingInt(Worker::number));
    }

    int replicaCount(String name) {
        return worker(name).map(Worker::replicaCount).orElse(0);
    }
}
