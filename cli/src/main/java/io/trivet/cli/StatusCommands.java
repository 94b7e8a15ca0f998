package io.trivet.cli;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The commands that describe the cluster. */
final class StatusCommands {
    private StatusCommands() {}

    static Stream<JsonObject> objects(JsonObject parent, String field) {
        return parent.getJsonArray(field).stream().map(JsonObject.class::cast);
    }

    @Command(
            description = {"Shows the health of the cluster.", "The exit code is 8 if some partitions are unavailable."
            },
            footer = {"  trivet status", "  trivet status -o json | jq .progress"})
    static final class Status extends ClientCommand {
        /** The state of the links is stored in keys, and an outage must not hold up the other lines. */
        private static final long SITES_TIMEOUT_SECONDS = 3;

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
            JsonObject workers = cluster.getJsonObject("workers");
            AlignedTable table = new AlignedTable()
                    .row("Data", unavailable > 0 ? "UNAVAILABLE" : underReplicated > 0 ? "DEGRADED" : "HEALTHY")
                    .row(
                            "Workers",
                            "%s up, %s suspect, %s down"
                                    .formatted(
                                            workers.getValue("up"),
                                            workers.getValue("suspect"),
                                            workers.getValue("down")))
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
                sites().ifPresent(line -> table.row("Sites", line));
            }
            if (unavailable > 0 || underReplicated > 0) {
                table.row("Next step", "'trivet doctor' names the cause");
            }
            table.print(streams);
        }

        /** Asks for the role first, because a refused request would appear in the audit log. */
        private Optional<String> sites() {
            return client.admin()
                    .whoami()
                    .compose(user -> user.getString("role").matches("viewer|operator")
                            ? client.admin().sites().map(SitesCommand::summary)
                            : Future.succeededFuture(Optional.<String>empty()))
                    .timeout(SITES_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .otherwise(Optional.empty())
                    .await();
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
