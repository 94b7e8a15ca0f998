package io.trivet.system.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** One node's response to {@code GET /v1/cluster}. */
public record ReportedStatus(NodeUnderTest from, JsonObject json) {
    static final String PATH = "/v1/cluster";

    private int progress(String what) {
        return json.getJsonObject("progress").getInteger(what);
    }

    public int moving() {
        return progress("moving");
    }

    public int waiting() {
        return progress("waiting");
    }

    public int partitions() {
        return json.getInteger("partitions");
    }

    public Optional<String> activeController() {
        return Optional.ofNullable(json.getString("active_controller"));
    }

    /** Describes the remaining work, or is empty if every partition is in place and fully replicated. */
    public Optional<String> unsettled() {
        int left = moving() + waiting() + progress("under_replicated") + progress("unavailable");
        return left == 0
                ? Optional.empty()
                : Optional.of("%s reports: %s"
                        .formatted(from.name(), json.getJsonObject("progress").encode()));
    }

    public record Worker(String name, int number, String membership, int replicas) {
        public boolean isRemoved() {
            return membership.equals("removed");
        }
    }

    public List<Worker> workers() {
        JsonArray nodes = json.getJsonArray("nodes");
        return IntStream.range(0, nodes.size())
                .mapToObj(nodes::getJsonObject)
                .filter(node -> node.containsKey("number"))
                .map(node -> new Worker(
                        node.getString("name"),
                        node.getInteger("number"),
                        node.getString("membership", ""),
                        node.getInteger("replicas", 0)))
                .toList();
    }

    /** Ignores removed workers, whose names can be reused. */
    public Optional<Worker> worker(String name) {
        return workers().stream()
                .filter(worker -> worker.name.equals(name) && !worker.isRemoved())
                .findFirst();
    }
}
