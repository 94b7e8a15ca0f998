package io.trivet.cli.admin;

import io.trivet.api.ClusterStatus;
import io.trivet.api.ClusterStatus.Node;
import io.trivet.api.ClusterStatus.Partitions;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The commands that describe the cluster. */
public final class StatusCommands {
    private StatusCommands() {}

    public static Stream<JsonObject> objects(JsonObject parent, String field) {
        return parent.getJsonArray(field).stream().map(JsonObject.class::cast);
    }

    /** Returns the damage reports in the cluster's status, by the name of the worker. */
    static Map<String, JsonObject> damage(JsonObject cluster) {
        Map<String, JsonObject> reports = new LinkedHashMap<>();
        objects(cluster, "nodes")
                .filter(node -> node.containsKey("damage"))
                .forEach(node -> reports.put(node.getString("name"), node.getJsonObject("damage")));
        return reports;
    }

    static boolean needsOperator(Map<String, JsonObject> damage) {
        return damage.values().stream()
                .anyMatch(report -> report.getLong("unrepairable_rows") + report.getLong("keys_in_doubt") > 0);
    }

    @Command(
            description = {
                "Shows the health of the cluster.",
                "It names each node that does not serve. The exit code is 8 if some partitions are unavailable."
            },
            footer = {"  trivet status", "  trivet status -o json | jq .progress"})
    public static final class Status extends ClientCommand {
        private static final String SERVING = "serving";
        private static final String NO_DATABASE = "without a database";

        @Override
        protected int run() {
            JsonObject json = client.admin().cluster().await();
            ClusterStatus cluster = ClusterStatus.of(json.getMap());
            if (shared.json()) {
                streams.printJson(json);
            } else {
                print(
                        cluster,
                        damage(json),
                        objects(json, "nodes")
                                .filter(node -> node.containsKey("impairment") || node.containsKey("disk"))
                                .toList());
            }
            if (cluster.partitions().unavailable() > 0) {
                throw new CliFailure(
                        CliFailure.NOT_READY, cluster.partitions().outage().orElse("Some partitions are unavailable."));
            }
            return 0;
        }

        private void print(ClusterStatus cluster, Map<String, JsonObject> damage, List<JsonObject> impaired) {
            Partitions partitions = cluster.partitions();
            int unavailable = partitions.unavailable();
            boolean degraded = partitions.underReplicated() > 0
                    || !allReplicasServe(cluster)
                    || impaired.stream().anyMatch(node -> node.containsKey("catching_up"));
            AlignedTable table = new AlignedTable()
                    .row("Data", unavailable > 0 ? "UNAVAILABLE" : health(degraded, damage))
                    .row("Workers", countWorkers(cluster))
                    .row("Controller", cluster.activeController().orElse("none is active"))
                    .row(
                            "Partitions",
                            "%s, of which %s under-replicated, %s unavailable"
                                    .formatted(partitions.count(), partitions.underReplicated(), unavailable))
                    .row("Replicas", cluster.replicas() + " of each partition")
                    .row("Moves", partitions.moving() + " running, " + partitions.waiting() + " waiting")
                    .row("Cluster id", cluster.id());
            if (unavailable == 0) {
                SitesCommand.tryStatus(client)
                        .flatMap(SitesCommand::summary)
                        .ifPresent(line -> table.row("Sites", line));
            }
            List<Node> notServing =
                    cluster.nodes().stream().filter(node -> !node.isServing()).toList();
            notServing.forEach(node -> table.row("Node " + node.name(), describe(node, cluster)));
            impaired.forEach(node -> addImpairments(table, node));
            damage.values().forEach(report -> table.row("Damage", report.getString("description")));
            if (unavailable > 0 || degraded || !notServing.isEmpty() || !impaired.isEmpty()) {
                table.row("Next step", "'trivet doctor' names the cause");
            }
            table.print(streams);
        }

        private static void addImpairments(AlignedTable table, JsonObject node) {
            String label = "Node " + node.getString("name");
            if (node.containsKey("impairment")) {
                table.row(label, "avoids leading, because " + node.getString("impairment"));
            }
            if (node.containsKey("disk")) {
                String state = node.getString("disk");
                table.row(label, state.equals("low") ? "is low on disk space" : "reports that its disk is " + state);
            }
        }

        private static String health(boolean degraded, Map<String, JsonObject> damage) {
            if (needsOperator(damage)) {
                return "DAMAGED";
            }
            return degraded ? "DEGRADED" : damage.isEmpty() ? "HEALTHY" : "HEALTHY after repairs";
        }

        /** The cluster counts a replica as missing only after a delay. A starting worker shows no replicas. */
        private static boolean allReplicasServe(ClusterStatus cluster) {
            int listed = cluster.nodes().stream()
                    .mapToInt(node -> node.storage().replicas())
                    .sum();
            return listed >= cluster.partitions().count() * cluster.replicas()
                    && cluster.nodes().stream()
                            .allMatch(node -> node.isServing() || node.storage().replicas() == 0);
        }

        private static String state(Node node) {
            if (node.isServing()) {
                return SERVING;
            } else if (!node.status().equals("UP")) {
                return node.status().toLowerCase(Locale.ROOT);
            } else if (node.hasLeft()) {
                return "left";
            }
            return node.storage().number() < 0 ? "starting" : NO_DATABASE;
        }

        private static String countWorkers(ClusterStatus cluster) {
            Map<String, Integer> counts = new LinkedHashMap<>();
            List.of(SERVING, "suspect", "down").forEach(state -> counts.put(state, 0));
            cluster.workers().forEach(node -> counts.merge(state(node), 1, Integer::sum));
            return counts.entrySet().stream()
                    .map(count -> count.getValue() + " " + count.getKey())
                    .collect(Collectors.joining(", "));
        }

        private static String describe(Node node, ClusterStatus cluster) {
            boolean replaced = node.storage().number() >= 0
                    && !node.equals(cluster.worker(node.name()).orElse(node));
            return switch (state(node)) {
                case "left" -> "has left, and waits for its restart";
                case NO_DATABASE -> "cannot use its database: " + node.storage().database();
                default -> replaced ? "has a new database; the old one is " + state(node) : "is " + state(node);
            };
        }
    }

    @Command(
            description = {"Lists the workers.", "Key counts are estimates."},
            footer = {"  trivet workers", "  trivet workers -o json | jq -r '.workers[].url'"})
    public static final class Workers extends ClientCommand {
        @Override
        protected int run() {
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
