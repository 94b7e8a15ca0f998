package io.trivet.cli.admin;

import io.trivet.api.ClusterVerdict;
import io.trivet.api.TrivetException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.MoveProgressBar;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code trivet scrub}. It requests one step after another, so the scrub ends with the command. */
@Command(
        description = {
            "Checks all replicas for corruption, and repairs them.",
            "The exit code is 8 if damage remains, or if a replica could not be checked."
        },
        footer = {"  trivet scrub", "  trivet scrub --resolve"})
public final class ScrubCommand extends ClientCommand {
    /** One attempt may wait in vain for a frozen node. */
    private static final int MAX_ATTEMPTS = 3;
    /** The workers report their damage with their heartbeats. */
    private static final long REPORT_DELAY_MILLIS = 2_000;

    @Option(
            names = "--resolve",
            description = "Keeps the newest readable value of each key in doubt. This can lose data.")
    private boolean resolve;

    @Option(names = "--confirm", paramLabel = "CLUSTER_ID", description = "Like --yes, but only for this cluster.")
    private String confirmed;

    @Mixin
    private Confirmation confirmation;

    private final Set<String> unchecked = new TreeSet<>();
    private final Set<String> unrepairable = new TreeSet<>();
    private long rows;
    private long keysInDoubt;

    @Override
    protected int run() {
        CommandPlan plan = resolve ? planResolution() : CommandPlan.of(false, "This checks and repairs all replicas.");
        confirm(confirmation, "resolve", () -> plan);
        scrubAll();
        vertx.timer(REPORT_DELAY_MILLIS).await();
        JsonObject cluster = client.admin().cluster().await();
        Map<String, JsonObject> damage = new LinkedHashMap<>();
        StatusCommands.objects(cluster, "nodes")
                .filter(node -> node.containsKey("damage"))
                .forEach(node -> damage.put(node.getString("name"), node.getJsonObject("damage")));
        print(damage);
        if (keysInDoubt > 0) {
            throw new CliFailure(
                    CliFailure.NOT_READY,
                    "Some keys are in doubt. Start the workers that are down."
                            + " If none can return, run 'trivet scrub --resolve'.");
        } else if (!unrepairable.isEmpty()
                || !ClusterVerdict.of(cluster.getMap()).damagedWorkers().isEmpty()) {
            throw new CliFailure(CliFailure.NOT_READY, "Some damage remains. Run the command that the result names.");
        } else if (!unchecked.isEmpty()) {
            throw new CliFailure(
                    CliFailure.NOT_READY,
                    "Some replicas were late or busy. Repeat the scrub once all workers serve and no data moves.");
        }
        return 0;
    }

    private CommandPlan planResolution() {
        JsonObject cluster = client.admin().cluster().await();
        confirmation.acceptIfNamed(confirmed, cluster.getString("cluster_id"));
        return CommandPlan.of(
                        true,
                        "Each key in doubt will keep its newest readable value, which may be outdated or deleted.",
                        "A key without any readable value will be deleted. The scrub may find further such keys.")
                .and(ClusterVerdict.of(cluster.getMap()).findings().stream()
                        .filter(ClusterVerdict.Finding::isDamage)
                        .map(ClusterVerdict.Finding::detail));
    }

    private void scrubAll() {
        try (MoveProgressBar bar = new MoveProgressBar("Scrubbed", streams.errorWriter(), streams.errorIsTerminal())) {
            String after = null;
            do {
                JsonObject step = step(after);
                rows += step.getLong("rows");
                keysInDoubt += step.getLong("keys_in_doubt");
                step.getJsonArray("unchecked").forEach(worker -> unchecked.add((String) worker));
                step.getJsonArray("unrepairable").forEach(worker -> unrepairable.add((String) worker));
                bar.show("Scrubbed %s of %s partitions, %s rows."
                        .formatted(step.getInteger("partitions_done"), step.getInteger("partitions"), rows));
                after = step.getString("next");
            } while (after != null);
        }
    }

    /** Also repeats a step that a further worker has missed, because one late answer is enough for that. */
    private JsonObject step(String after) {
        for (int attempt = 1; ; attempt++) {
            try {
                JsonObject step = client.admin().scrub(after, resolve).await();
                if (attempt == MAX_ATTEMPTS
                        || step.getJsonArray("unchecked").stream().allMatch(unchecked::contains)) {
                    return step;
                }
            } catch (TrivetException failure) {
                if (attempt == MAX_ATTEMPTS || failure.status() / 100 == 4) {
                    throw failure;
                }
            }
        }
    }

    private void print(Map<String, JsonObject> damage) {
        if (shared.json()) {
            streams.printJson(JsonObject.of("rows", rows, "keys_in_doubt", keysInDoubt, "damage", damage)
                    .put("unchecked", List.copyOf(unchecked))
                    .put("unrepairable", List.copyOf(unrepairable)));
            return;
        }
        AlignedTable table = new AlignedTable()
                .row("Rows checked", rows)
                .row("Not checked", unchecked.isEmpty() ? "none" : "replicas on " + String.join(", ", unchecked))
                .row("Keys in doubt", keysInDoubt);
        unrepairable.forEach(
                worker -> table.row("Not repaired", "rows on " + worker + ", which needs 'trivet refill'"));
        if (damage.isEmpty() && unrepairable.isEmpty()) {
            table.row("Damage", "none");
        }
        damage.values().forEach(report -> table.row("Damage", report.getString("description")));
        table.print(streams);
    }
}
