package io.trivet.cli.admin;

import io.trivet.api.TrivetException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.client.impl.CallerUsers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** The command {@code trivet whoami}. */
@Command(description = "Shows your name, your role, your prefixes and their quotas.", footer = "  trivet whoami")
public final class WhoAmICommand extends ClientCommand {
    @Override
    protected int run() {
        JsonObject user = client.admin().whoami().await();
        user.mergeIn(
                client.admin().quotas().recover(WhoAmICommand::noneOnOldNodes).await());
        if (shared.json()) {
            streams.printJson(user);
            return 0;
        }
        if (user.containsKey("person")) {
            streams.printFields(
                    "Signed in as " + user.getString("person") + ", with the subject " + user.getString("subject"));
            streams.printFields("");
        }
        CallerUsers.of(user).forEach(each -> {
            new AlignedTable()
                    .row("User", each.getString("name"))
                    .row("Role", each.getString("role"))
                    .row("Reads", prefixes(each.getJsonArray("read")))
                    .row("Writes", prefixes(each.getJsonArray("write")))
                    .print(streams);
            streams.printFields("");
        });
        QuotaCommand.print(user, streams);
        return 0;
    }

    private static Future<JsonObject> noneOnOldNodes(Throwable cause) {
        return cause instanceof TrivetException failure && failure.status() == 404
                ? Future.succeededFuture(JsonObject.of("quotas", new JsonArray()))
                : Future.failedFuture(cause);
    }

    private static String prefixes(JsonArray all) {
        if (all.isEmpty() || all.contains("")) {
            return all.isEmpty() ? "no keys" : "all keys";
        }
        return all.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
