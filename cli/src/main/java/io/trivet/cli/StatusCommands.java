package io.trivet.cli;

import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The commands that describe the cluster. */
final class StatusCommands {
    private StatusCommands() {}

    static Stream<JsonObject> objects(JsonObject parent, String field) {
        return parent.getJsonArray(field).stream().map(JsonObject.class::cast);
    }

    @Command(
            description = {
                "Shows the health of the cluster.",
                "It names each node that does not serve. The exit code is 8 if some partitions are unavailable."
            },
            footer = {"  trivet status", "  trivet status -o json | jq .progress"})
    static final class Status extends ClientCommand {
        private static final String SERVING = "serving";
        private static final String NO_DATABASE = "without a database";

        @Override
        int run() {
            JsonObject cluster = client.admin().cluster().await();
            JsonObject progress = cluster.getJsonObject("progress");
            if (shared.json()) {
                streams.printJson(cluster);
            } else {
                print(cluster, progress);
            }
            if (progress.getInteger("unavailable") > 0) {
                throw new CliFailure(
                        CliFailure.NOT_READY,
                        cluster.getString("unavailable_because", "Some partitions are unavailable."));
            }
            return 0;
        }

        private void print(JsonObject cluster, JsonObject progress) {
            int unavailable = progress.getInteger("unavailable");
            int underReplicated = progress.getInteger("under_replicated");
            List<JsonObject> nodes = objects(cluster, "nodes").toList();
            boolean degraded = underReplicated > 0 || !allReplicasServe(cluster, nodes);
            AlignedTable table = new AlignedTable()
                    .row("Data", unavailable > 0 ? "UNAVAILABLE" : degraded ? "DEGRADED" : "HEALTHY")
                    .row("Workers", countWorkers(nodes))
                    .row("Controller", cluster.getString("active_controller", "none is active"))
                    .row(
                            "Partitions",
                            "%s, of which %s under-replicated, %s unavailable"
                                    .formatted(cluster.getValue("partitions"), underReplicated, unavailable))
                    .row("Replicas", cluster.getValue("replicas") + " of each partition")
                    .row(
                            "Moves",
                            progress.getValue("moving") + " running, " + progress.getValue("waiting") + " waiting")
                    .row("Cluster id", cluster.getValue("cluster_id"));
            if (unavailable == 0) {
                SitesCommand.tryStatus(client).flatMap(SitesCommand::summary).ifPresent(line -> table.row("Sites", line));
            }
            List<JsonObject> notServing =
                    nodes.stream().filter(node -> !state(node).equals(SERVING)).toList();
            notServing.forEach(node -> table.row("Node " + node.getString("name"), describe(node, nodes)));
            if (unavailable > 0 || degraded || !notServing.isEmpty()) {
                table.row("Next step", "'trivet doctor' names the cause");
            }
            table.print(streams);
        }

        /** The cluster counts a replica as missing only after a delay. A starting worker shows no replicas. */
        private static boolean allReplicasServe(JsonObject cluster, List<JsonObject> nodes) {
            List<JsonObject> holders = nodes.stream().filter(node -> node.getInteger("replicas", 0) > 0).toList();
            int listed = holders.stream().mapToInt(node -> node.getInteger("replicas")).sum();
            return listed >= cluster.getInteger("partitions", 0) * cluster.getInteger("replicas", 0)
                    && holders.stream().allMatch(node -> state(node).equals(SERVING));
        }

        /** The field {@code status} says only that heartbeats arrive. */
        private static String state(JsonObject node) {
            String database = node.getString("database", "ok");
            if (!node.getString("status").equals("UP")) {
                return node.getString("status").toLowerCase(Locale.ROOT);
            } else if (node.getBoolean("leaving", database.equals("shutting down"))) {
                return "left";
            } else if (isWorker(node) && !node.containsKey("number")) {
                return "starting";
            }
            return database.equals("ok") ? SERVING : NO_DATABASE;
        }

        private static boolean isWorker(JsonObject node) {
            return node.getString("role").equals("worker");
        }

        private static String countWorkers(List<JsonObject> nodes) {
            Map<String, Integer> counts = new LinkedHashMap<>();
            List.of(SERVING, "suspect", "down").forEach(state -> counts.put(state, 0));
            nodes.stream().filter(Status::isWorker).forEach(node -> counts.merge(state(node), 1, Integer::sum));
            return counts.entrySet().stream()
                    .map(count -> count.getValue() + " " + count.getKey())
                    .collect(Collectors.joining(", "));
        }

        private static String describe(JsonObject node, List<JsonObject> nodes) {
            boolean replaced = nodes.stream()
                    .anyMatch(other -> other.getString("name").equals(node.getString("name"))
                            && other.getInteger("number", -1) > node.getInteger("number", Integer.MAX_VALUE));
            return switch (state(node)) {
                case "left" -> "has left, and waits for its restart";
                case NO_DATABASE -> "cannot use its database: " + node.getString("database");
                default -> replaced ? "has a new database; the old one is " + state(node) : "is " + state(node);
            };
        }
    }

    @Command(
            description = {"Lists the workers.", "Key counts are estimates."},
            footer = {"  trivet workers", "  trivet workers -o json | jq -r '.workers[].url'"})
    static final class Workers extends ClientCommand {
        @Override
        int run() {
            JsonObject response = client.admin().workers().await();
            if (shared.json()) {
                streams.printJson(response);
                return 0;
            }
            List<String> fields = List.of(
                    "name", "status", "membership", "zone", "replicas", "leader_count", "keys", "url", "database");
            AlignedTable table = new AlignedTable()
                    .row("NAME", "STATUS", "MEMBERSHIP", "ZONE", "REPLICAS", "LEADS", "KEYS", "URL", "DATABASE");
            objects(response, "workers")
                    .forEach(worker ->
                            table.row(fields.stream().map(worker::getValue).toArray()));
            table.print(streams);
            return 0;
        }
    }
}
