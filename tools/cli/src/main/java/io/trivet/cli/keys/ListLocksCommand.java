package io.trivet.cli.keys;

import io.trivet.api.KeyPage;
import io.trivet.api.ListOptions;
import io.trivet.api.LockStatus;
import io.trivet.api.impl.LockPrefix;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.client.impl.CallerUsers;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints one line for each holder and each waiter. */
@Command(
        description = "Lists the locks in use, with their holders and waiters.",
        footer = {"  trivet locks", "  trivet locks --prefix shop/locks/ -o json"})
public final class ListLocksCommand extends ClientCommand {
    /** Each prefix costs one list. */
    private static final int MAX_PREFIXES = 20;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "The prefix of the locks' keys. Default: locks/ in each of your prefixes.")
    private String prefix;

    private boolean mayMissFolders;

    @Override
    protected int run() {
        List<String> prefixes = prefix == null ? usualPrefixes() : List.of(prefix);
        List<JsonObject> rows = new ArrayList<>();
        prefixes.forEach(each -> client.listLocks(each).await().forEach(lock -> addRows(rows, each, lock)));
        if (rows.isEmpty() || mayMissFolders || prefixes.size() == MAX_PREFIXES) {
            streams.tell(PrintableText.line(
                    "Looked only under " + String.join(", ", prefixes) + ". For other locks, use --prefix."));
        }
        if (shared.json()) {
            rows.forEach(streams::printJson);
            return 0;
        }
        List<String> fields = List.of("name", "state", "owner", "fencing_number", "expires_at", "lease_id", "prefix");
        AlignedTable table =
                new AlignedTable().row("NAME", "STATE", "OWNER", "FENCING NUMBER", "EXPIRES", "LEASE ID", "PREFIX");
        rows.forEach(row -> table.row(fields.stream().map(row::getValue).toArray()));
        table.print(streams);
        return 0;
    }

    /** A user with all keys also gets the locks of the top folders, because teams usually own those. */
    private List<String> usualPrefixes() {
        List<String> owned = new ArrayList<>();
        CallerUsers.of(client.admin().whoami().await())
                .forEach(user -> user.getJsonArray("read").forEach(each -> owned.add((String) each)));
        // For a user without any keys, this list fails with the server's explanation.
        if (owned.isEmpty() || owned.contains("")) {
            ListOptions withoutValues = new ListOptions().setValues(false).setLimit(1_000);
            KeyPage top = client.list("", withoutValues.setDelimiter("/")).await();
            owned.addAll(top.folders());
            mayMissFolders = top.next().isPresent();
        }
        Stream<String> usual = owned.stream().map(LockPrefix::within).distinct();
        return usual.limit(MAX_PREFIXES).toList();
    }

    private static void addRows(List<JsonObject> rows, String prefix, LockStatus lock) {
        lock.holders()
                .forEach(holder -> rows.add(row(prefix, lock, "holds", holder.owner())
                        .put("fencing_number", holder.fencingNumber())
                        .put("expires_at", holder.expiresAt().toString())
                        .put("lease_id", holder.leaseId().toString())));
        lock.waiters().forEach(owner -> rows.add(row(prefix, lock, "waits", owner)));
    }

    private static JsonObject row(String prefix, LockStatus lock, String state, String owner) {
        return JsonObject.of("name", lock.name(), "prefix", prefix, "state", state, "owner", owner);
    }
}
