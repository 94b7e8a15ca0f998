package io.trivet.cli.keys;

import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.UndoPlan;
import io.trivet.api.impl.Plurals;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.DurationArgument;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The command {@code trivet undo}. Its result is the plan, and the exit code says whether the plan was applied. */
@Command(
        description = "Returns a key or a prefix to an earlier state in its history.",
        footer = {"  trivet undo config/limit", "  trivet undo --prefix config/ --to 10m --dry-run"})
public final class UndoCommand extends KeyCommands.OnKey {

    @Option(names = "--prefix", description = "Covers all keys that start with KEY. Needs --to.")
    private boolean prefix;

    @Option(names = "--to", paramLabel = "TIME", description = "10m (ago) or an ISO time. Default: previous version.")
    private String to;

    @Option(names = "--skip-unknown", description = "Leaves out the keys whose earlier state is unknown.")
    private boolean skipUnknown;

    @Option(names = "--force", description = "Allows splitting a transaction, or unclear times.")
    private boolean force;

    @Mixin
    private Confirmation confirmation;

    @Override
    protected int run() {
        if (prefix && to == null) {
            throw CliFailure.usage("--prefix needs a time, such as --to 10m. Nothing was changed.");
        } else if (to != null) {
            requireTime(to);
        }
        warnOfMissingPrefix(streams, key, prefix);
        UndoPlan plan = client.planUndo(key, prefix, to).await();
        if (plan.steps().isEmpty() && !matchesAKey()) {
            throw new CliFailure(
                    CliFailure.NOT_FOUND,
                    "No key matches '" + key + "', not even a deleted one. Nothing was changed. Check the spelling.");
        }
        print(plan);
        plan.warnings().forEach(warning -> streams.tell("Warning: " + PrintableText.line(warning)));
        if (!skipUnknown && !plan.unknown().isEmpty()) {
            plan.unknown().forEach(step -> streams.tell("Earlier state unknown: " + PrintableText.line(step.key())));
            throw new CliFailure(
                    CliFailure.NOT_DONE,
                    "Nothing was changed. " + (prefix ? "To undo the rest, add --skip-unknown." : "Restore a backup."));
        } else if (plan.needsForce() && !force) {
            String advice = prefix
                    ? "Choose another prefix or time"
                    : "Use --prefix and --to to cover all keys of a transaction";
            throw new CliFailure(
                    CliFailure.NOT_DONE,
                    "This undo may give a state that never existed. Nothing was changed. " + advice
                            + ", or add --force.");
        }
        plan.skipped().forEach(skipped -> streams.tell("Skipped, so not undone: " + PrintableText.line(skipped)));
        List<String> left = apply(plan.onlyWrites().forced());
        left.forEach(changed -> streams.tell("Changed after the plan, so not undone: " + PrintableText.line(changed)));
        return left.isEmpty() && plan.skipped().isEmpty() ? 0 : CliFailure.CONDITION_FAILED;
    }

    private boolean matchesAKey() {
        KeyPage first = client.list(key, new ListOptions().setLimit(1).setHistoryBytes(true))
                .await();
        return Stream.concat(first.entries().stream().map(KeyValue::key), first.historyBytes().keySet().stream())
                .anyMatch(found -> prefix || found.equals(key));
    }

    private static void requireTime(String text) {
        try {
            if (text.contains(":")) {
                OffsetDateTime.parse(text);
            } else {
                new DurationArgument().convert(text);
            }
        } catch (DateTimeParseException | TypeConversionException malformed) {
            throw CliFailure.usage("--to must be a time such as 10m or 2030-01-31T12:00:00Z. Nothing was changed.");
        }
    }

    static void warnOfMissingPrefix(StandardStreams streams, String key, boolean prefix) {
        if (key.endsWith("/") && !prefix) {
            streams.tell("Warning: this covers only one key. For all keys in the folder, add --prefix.");
        }
    }

    private void print(UndoPlan plan) {
        AlignedTable table = new AlignedTable().row("ACTION", "KEY", "LAST CHANGE", "BY");
        JsonArray steps = new JsonArray();
        for (UndoPlan.Step step : plan.steps()) {
            String user = step.user().orElse(null);
            String reason = step.reason().orElse(null);
            table.row(step.action() + (reason == null ? "" : " (" + reason + ")"), step.key(), step.changedAt(), user);
            steps.add(JsonObject.of("key", step.key(), "action", step.action(), "reason", reason, "user", user)
                    .put("changed_at", step.changedAt()));
        }
        if (shared.json()) {
            streams.printJson(JsonObject.of("to", plan.to().orElse(null), "steps", steps, "warnings", plan.warnings())
                    .put("skipped", plan.skipped().size())
                    .put("needs_force", plan.needsForce()));
        } else if (!steps.isEmpty()) {
            table.print(streams);
        }
    }

    private List<String> apply(UndoPlan plan) {
        int count = plan.steps().size();
        if (count == 0) {
            streams.tell("There is nothing to undo. For a change that the history lacks, restore a backup.");
            return List.of();
        }
        String manner = plan.atomic() ? "in one transaction" : "in batches. This undo is too large to be atomic";
        Optional<String> repeat = plan.to().map(time -> "To repeat this undo, use: --to " + time);
        CommandPlan shown = CommandPlan.of(true, "Keys to change: " + count + ", " + manner + ".")
                .and(repeat.stream());
        // Each step has its own condition, so a key that changes meanwhile is left alone.
        confirm(confirmation, "undo", () -> shown);
        try {
            List<String> left = client.undo(
                            plan, done -> streams.tell(done + " of " + Plurals.count(count, "key") + " ..."))
                    .await();
            streams.tell("Changed keys: " + (count - left.size()) + ".");
            return left;
        } catch (OutcomeUnknownException unknown) {
            throw new CliFailure(CliFailure.UNKNOWN, (unknown.getMessage() + " " + repeat.orElse("")).strip());
        } catch (NotDoneException refused) {
            if (plan.atomic() && refused.type().equals("content-too-large")) {
                return apply(plan.inBatches());
            }
            throw refused;
        }
    }
}
