package io.trivet.cli.keys;

import io.trivet.api.LockOptions;
import io.trivet.api.LockStatus;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints one line for each holder and each waiter. */
@Command(
        description = "Lists the locks in use, with their holders and waiters.",
        footer = {"  trivet locks", "  trivet locks --prefix shop/locks/ -o json"})
public final class ListLocksCommand extends ClientCommand {
    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "The prefix of the locks' keys. Default: ${DEFAULT-VALUE}.")
    private String prefix = new LockOptions().getPrefix();

    @Override
    protected int run() {
        List<JsonObject> rows = new ArrayList<>();
        for (LockStatus lock : client.listLocks(prefix).await()) {
            lock.holders()
                    .forEach(holder -> rows.add(row(lock, "holds", holder.owner())
                            .put("fencing_number", holder.fencingNumber())
                            .put("expires_at", holder.expiresAt().toString())
                            .put("lease_id", holder.leaseId().toString())));
            lock.waiters().forEach(owner -> rows.add(row(lock, "waits", owner)));
        }
        if (shared.json()) {
            rows.forEach(streams::printJson);
            return 0;
        }
        List<String> fields = List.of("name", "state", "owner", "fencing_number", "expires_at", "lease_id");
        AlignedTable table = new AlignedTable().row("NAME", "STATE", "OWNER", "FENCING NUMBER", "EXPIRES", "LEASE ID");
        rows.forEach(row -> table.row(fields.stream().map(row::getValue).toArray()));
        table.print(streams);
        return 0;
    }

    private static JsonObject row(LockStatus lock, String state, String owner) {
        return JsonObject.of("name", lock.name(), "state", state, "owner", owner);
    }
}
