package io.trivet.cli.admin;

import io.trivet.api.ClusterStatus;
import io.trivet.api.TrivetException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** Asks each node directly, so that the report also covers nodes that cannot reach each other. */
@Command(
        description = {
            "Collects the facts for a bug report.",
            "It prints one JSON document with the status and the diagnosis, and with each node's settings, metrics and"
                    + " threads. It contains no keys, values or secrets. You need an operator's token."
        },
        footer = {"  trivet report > report.json", "  trivet report | jq -r .nodes.w1.threads"})
public final class ReportCommand extends ClientCommand {
    private final JsonObject missing = new JsonObject();

    @Override
    protected int run() {
        JsonObject report = JsonObject.of("time", Instant.now().toString());
        Future<JsonObject> diagnosis = client.admin().diagnosis().map(ReportCommand::withoutGroups);
        JsonObject cluster = resultOf("cluster", client.admin().cluster());
        Map<String, Future<JsonObject>> answers = new LinkedHashMap<>();
        if (cluster != null && !options.isLoadBalancer()) {
            ClusterStatus.of(cluster.getMap()).nodes().stream()
                    .map(ClusterStatus.Node::url)
                    .filter(url -> !url.isEmpty())
                    .forEach(url -> answers.computeIfAbsent(url, this::ask));
        }
        options.getAddresses().forEach(url -> answers.computeIfAbsent(url, this::ask));
        JsonObject nodes = new JsonObject();
        answers.forEach((url, answer) -> {
            JsonObject node = resultOf(url, answer);
            if (node != null) {
                nodes.put(node.getString("name"), node);
            }
        });
        streams.printJson(report.put("cluster", cluster)
                .put("diagnosis", resultOf("diagnosis", diagnosis))
                .put("nodes", nodes)
                .put("missing", missing));
        if (nodes.isEmpty()) {
            throw new CliFailure(CliFailure.NOT_DONE, "No node has sent its report.");
        }
        streams.tell("The report covers " + String.join(", ", nodes.fieldNames()) + ".");
        return 0;
    }

    /** The name of a group is part of its keys, and a report contains no keys. */
    private static JsonObject withoutGroups(JsonObject diagnosis) {
        StatusCommands.objects(diagnosis, "checks")
                .filter(check -> "groups".equals(check.getString("name")))
                .forEach(check ->
                        check.put("summary", "Run 'trivet doctor' for details.").put("findings", JsonArray.of()));
        return diagnosis;
    }

    private Future<JsonObject> ask(String url) {
        // A plain address would expose the token of an HTTPS client.
        if (isHttps(url) != isHttps(options.getAddresses().get(0))) {
            return Future.failedFuture("This URL has another scheme than --url.");
        }
        return Future.succeededFuture(new TrivetClientOptions(options)
                        .setAddresses(List.of(url))
                        .setLoadBalancer(true))
                .map(single -> TrivetClient.create(vertx, single))
                .compose(node -> node.admin().report().eventually(node::close));
    }

    private static boolean isHttps(String url) {
        return url.matches("(?i)https:.*");
    }

    /** Returns null after a failure, because the report is needed most when parts of the cluster are down. */
    private JsonObject resultOf(String part, Future<JsonObject> answer) {
        JsonObject result = answer.otherwiseEmpty().await();
        if (answer.failed()) {
            String reason = answer.cause() instanceof TrivetException failure
                    ? CliFailure.of(failure).getMessage()
                    : answer.cause().getMessage();
            missing.put(part, reason);
            streams.tell("The report lacks " + part + ": " + reason);
        }
        return result;
    }
}
