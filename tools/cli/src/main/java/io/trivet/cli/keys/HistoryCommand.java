package io.trivet.cli.keys;

import static io.trivet.api.impl.DurationText.format;

import io.trivet.api.KeyHistory;
import io.trivet.api.KeyPage;
import io.trivet.api.ListOptions;
import io.trivet.cli.admin.StatusCommands;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.core.history.HistoryRule;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code trivet history}. */
@Command(
        description = "Shows who changed a key, when, and how. Operators also turn histories on and off.",
        customSynopsis = "trivet history [show|keep|rules|stop|erase] [OPTIONS] [KEY]",
        footer = {
            "  trivet history config/limit         shows the versions of a key",
            "  trivet history keep app/ --for 30d  keeps replaced versions for 30 days",
            "  trivet history rules                lists the prefixes that have a history",
            "  trivet history stop config/         turns the history off",
            "  trivet history erase config/token   erases the earlier versions for good"
        })
public final class HistoryCommand extends ClientCommand {

    private static final List<String> ACTIONS = List.of("show", "keep", "rules", "stop", "erase");

    @Parameters(
            arity = "1..2",
            paramLabel = "KEY",
            completionCandidates = Actions.class,
            description = "For keep and stop: a prefix.")
    private List<String> words;

    @Option(names = "--versions", paramLabel = "N", description = "With keep: 1 to 100 earlier versions. Default: 10.")
    private Integer count;

    @Option(names = "--for", paramLabel = "TIME", description = "Default: 7d.")
    private Duration retention;

    @Option(names = "--prefix", description = "With erase: covers all keys that start with KEY, also deleted keys.")
    private boolean prefix;

    @Mixin
    private Confirmation confirmation;

    static final class Actions implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ACTIONS.iterator();
        }
    }

    @Override
    protected int run() {
        String action = ACTIONS.contains(words.get(0)) ? words.remove(0) : "show";
        boolean strayLimit = !action.equals("keep") && (count != null || retention != null);
        if (words.size() != (action.equals("rules") ? 0 : 1) || strayLimit || prefix && action.equals("show")) {
            throw CliFailure.usage("The arguments do not fit any form of this command. See 'trivet history --help'.");
        }
        return switch (action) {
            case "keep" -> keep(words.get(0));
            case "rules" -> listRules();
            case "stop" -> stop(words.get(0));
            case "erase" -> erase(words.get(0));
            default -> show(client.history(words.get(0)).await());
        };
    }

    private int keep(String keys) {
        if (count != null && (count < 1 || count > HistoryRule.MAX_VERSIONS)) {
            throw CliFailure.usage(
                    "--versions must be between 1 and " + HistoryRule.MAX_VERSIONS + ". Nothing was changed.");
        }
        confirm(confirmation, "drop", () -> planRule(keys));
        var rule = client.admin().keepHistory(keys, count, retention);
        return done(rule.await(), "The keys in '" + keys + "' now have a history, so deleted values stay readable.");
    }

    private CommandPlan planRule(String keys) {
        return ruleOf(keys, client.admin().historyRules().await())
                .map(old -> {
                    int versions = old.getInteger("versions");
                    long millis = old.getLong("for_ms");
                    int newVersions = count == null ? versions : count;
                    long newMillis = retention == null ? millis : retention.toMillis();
                    return CommandPlan.of(
                            newVersions < versions || newMillis < millis,
                            "The keys in '%s' will keep %d versions for %s, instead of %d for %s."
                                    .formatted(keys, newVersions, format(newMillis), versions, format(millis)),
                            "Versions beyond these limits are dropped for good.");
                })
                .orElse(CommandPlan.of(false, "The keys in '" + keys + "' will get a history."));
    }

    private static Optional<JsonObject> ruleOf(String keys, JsonObject all) {
        return StatusCommands.objects(all, "rules")
                .filter(rule -> rule.getString("prefix").equals(keys))
                .findAny();
    }

    /** The plan is not worked out again, because it covers the later versions of busy keys too. */
    private void confirmLoss(String word, String start, boolean isPrefix, boolean asksAlways) {
        List<String> named = new ArrayList<>();
        long keys = 0;
        ListOptions list = new ListOptions().setValues(false).setHistoryBytes(true);
        do {
            KeyPage page = client.list(start, list).await();
            for (String key : page.historyBytes().keySet()) {
                if ((isPrefix || key.equals(start)) && ++keys <= CommandPlan.NAMED_KEYS) {
                    named.add(key);
                }
            }
            list.setAfter(page.next().orElse(null));
        } while (isPrefix && list.getAfter() != null);
        String subject = (isPrefix ? "The keys in '" : "The key '") + start;
        CommandPlan plan = CommandPlan.of(
                        asksAlways || keys > 0, subject + "' will lose all earlier versions for good.")
                .andKeys("Keys with a history", keys, named);
        confirm(confirmation, word, () -> plan);
    }

    private int stop(String keys) {
        JsonObject before = client.admin().historyRules().await();
        // After a recovery, partitions can have histories under a rule that is not listed.
        confirmLoss("drop", keys, true, ruleOf(keys, before).isPresent());
        // The request also completes an earlier stop whose outcome was unknown, so it is sent even without a rule.
        client.admin().stopHistory(keys).await();
        StatusCommands.requirePrefix(before, "rules", keys, "trivet history rules");
        return done(JsonObject.of("stopped", keys), "The keys in '" + keys + "' no longer have a history.");
    }

    private int erase(String key) {
        UndoCommand.warnOfMissingPrefix(streams, key, prefix);
        confirmLoss("erase", key, prefix, true);
        boolean hadHistory = client.admin().eraseHistory(key, prefix).await();
        if (!hadHistory) {
            streams.tell("Warning: there was no history to erase. Check the spelling, unless you erased it before.");
        }
        return done(
                JsonObject.of("erased", key, "had_history", hadHistory),
                (prefix ? "The keys in '" + key + "' have" : "The key '" + key + "' has")
                        + " no earlier version now. Present values stay, and backups or the WAL may have copies.");
    }

    private int listRules() {
        JsonObject all = client.admin().historyRules().await();
        AlignedTable table = new AlignedTable().row("PREFIX", "VERSIONS", "FOR", "UNDO BACK TO");
        StatusCommands.objects(all, "rules").forEach(rule -> {
            String text = format(rule.getLong("for_ms"));
            table.row(rule.getString("prefix"), rule.getInteger("versions"), text, rule.getString("since"));
        });
        return printResult(all, () -> table.print(streams));
    }

    private int show(KeyHistory history) {
        List<KeyHistory.Version> versions = history.versions();
        if (shared.json()) {
            streams.printJson(JsonObject.of("complete_since", history.completeSince(), "truncated", history.truncated())
                    .put("versions", versions.stream().map(HistoryCommand::json).toList()));
            return 0;
        }
        for (int i = 0; i < versions.size(); i++) {
            KeyHistory.Version version = versions.get(i);
            String author = version.user().map(user -> " by " + user).orElse("");
            streams.printFields(version.time() + "  " + version.change() + author);
            printDifference(i + 1 < versions.size() ? linesOf(versions.get(i + 1)) : List.of(), linesOf(version));
        }
        if (versions.isEmpty()) {
            streams.printFields("The key does not exist, and has no versions.");
        }
        String dropped = history.truncated() ? " Older versions were dropped or erased." : "";
        streams.printFields("The history has every change since " + history.completeSince() + "." + dropped);
        return 0;
    }

    private static JsonObject json(KeyHistory.Version version) {
        JsonObject json = version.entry().map(EntryFormat::json).orElseGet(JsonObject::new);
        version.user().ifPresent(user -> json.put("user", user));
        return json.put("change", version.change()).put("time", version.time());
    }

    private static List<String> linesOf(KeyHistory.Version version) {
        return version.entry()
                .map(entry -> entry.hasValue() ? EntryFormat.text(entry) : "(" + entry.size() + " bytes, not kept)")
                .map(text -> List.of(text.split("\n")))
                .orElse(List.of());
    }

    /** Where the texts differ, this skips lines on the side that reaches a common line sooner. */
    private void printDifference(List<String> before, List<String> after) {
        LinkedList<String> older = new LinkedList<>(before);
        LinkedList<String> newer = new LinkedList<>(after);
        while (!older.isEmpty() || !newer.isEmpty()) {
            int added = newer.indexOf(older.peek());
            int removed = older.indexOf(newer.peek());
            if (added == 0) {
                older.remove();
                newer.remove();
            } else if (!older.isEmpty() && (added < 0 || removed > 0 && removed <= added)) {
                streams.printFields("  - " + older.remove());
            } else {
                streams.printFields("  + " + newer.remove());
            }
        }
    }
}
