package io.trivet.cli.keys;

import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.impl.Plurals;
import io.trivet.backup.LockKeys;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.client.Batch;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a JSON array with one key on each line. The brackets let an import notice an empty or truncated file. */
@Command(description = "Prints a prefix as sorted text for git.", footer = "  trivet export app/ > app.json")
public class ExportCommand extends ClientCommand {
    private static final int MAX_CHARACTERS = 8 << 20;

    @Parameters(paramLabel = "PREFIX", description = "The start of the keys. The text omits it.")
    String prefix;

    private long characters;

    @Override
    protected int run() {
        streams.printUnescaped("[\n" + String.join(",\n", preferSnapshot().values()) + "\n]");
        return 0;
    }

    private Map<String, String> preferSnapshot() {
        try {
            return readEntries(new ListOptions().setSnapshot(true), any -> {});
        } catch (TrivetException failure) {
            if (!ListOptions.isSnapshotRefusal(failure)) {
                throw failure;
            }
            streams.tell("The cluster has refused a snapshot, so the export may show half a transaction.");
            return readEntries(new ListOptions(), any -> {});
        }
    }

    /** Leaves out locks and the keys that expire, because a copy of a lock or an owned key would have no owner. */
    Map<String, String> readEntries(ListOptions list, Consumer<KeyValue> onListed) {
        Map<String, String> entries = new LinkedHashMap<>();
        long listed = ListKeysCommand.forEachKey(client, prefix, list, Long.MAX_VALUE, folder -> {}, entry -> {
            onListed.accept(entry);
            if (entry.expiresAt().isEmpty() && !LockKeys.endsWithHolder(entry.key(), entry.contentType(), false)) {
                String key = entry.key().substring(prefix.length());
                entries.put(key, format(key, LockKeys.withoutHolder(entry.contentType()), entry.value()));
                characters += entries.get(key).length();
            }
            if (characters > MAX_CHARACTERS) {
                throw CliFailure.usage("The prefix exceeds 8 MiB as text. Nothing was changed. Use 'trivet backup'.");
            }
        });
        if (listed > entries.size()) {
            long count = listed - entries.size();
            streams.tell(describeLeftOut(Plurals.count(count, "key") + " with a TTL or a lease"));
        }
        return entries;
    }

    String describeLeftOut(String keys) {
        return "Left out " + keys + ".";
    }

    static String format(String key, String type, byte[] value) {
        JsonObject entry = JsonObject.of("key", key, "type", type).mergeIn(EntryFormat.json(value));
        return PrintableText.line(entry.encode());
    }

    /** Compares its input with an export of the same prefix, and writes the differences. */
    @Command(description = "Stores an export from standard input.", footer = "  trivet import app/ < app.json")
    public static final class Import extends ExportCommand {
        private static final int KEYS_PER_TIMEOUT = 500;
        private static final String BASE64 = "[A-Za-z0-9+/]*={0,2}";

        @Option(
                names = "--delete",
                description = "Also deletes the keys that the text lacks, unless they expire or are locked.")
        private boolean delete;

        @Option(names = "--dry-run", description = "Only prints the stored (-) and the new (+) entries that differ.")
        private boolean dryRun;

        private final Set<String> seen = new HashSet<>();
        private final Set<String> held = new HashSet<>();
        private final Map<String, WriteOptions> conditions = new HashMap<>();
        private final List<String> changes = new ArrayList<>();

        @Override
        protected int run() {
            if (delete && (prefix.isEmpty() || Character.isLetterOrDigit(prefix.codePointBefore(prefix.length())))) {
                throw CliFailure.usage("--delete needs a prefix that ends with a separator, such as 'app/', because"
                        + " 'app' also covers 'apple'. Nothing was changed.");
            }
            JsonArray input = readInput();
            Map<String, String> stored = readEntries(new ListOptions(), this::noteHolder);
            Batch batch = client.batch();
            input.forEach(entry -> putIfChanged(entry, stored, batch));
            stored.forEach((key, old) -> {
                if (delete && !seen.contains(key) && mayChange(prefix + key)) {
                    batch.delete(prefix + key, conditions.get(prefix + key));
                    changes.add("- " + old);
                }
            });
            if (dryRun) {
                changes.forEach(streams::printUnescaped);
                return 0;
            }
            Duration timeout = options.getTimeout().multipliedBy(1 + changes.size() / KEYS_PER_TIMEOUT);
            Map<Integer, TrivetException> failures = batch.execute(timeout).await();
            boolean unchanged = failures.size() == changes.size()
                    && failures.values().stream().allMatch(NotDoneException.class::isInstance);
            failures.values().stream().findFirst().ifPresent(failure -> {
                if (unchanged) {
                    throw failure.status() == 400 ? CliFailure.usage(failure.getMessage()) : failure;
                }
                String outcome = "The import is incomplete, and you can repeat it. The first failed write: ";
                throw new CliFailure(CliFailure.UNKNOWN, outcome + failure.getMessage());
            });
            return done(JsonObject.of("changed", changes.size()), "Changed keys: " + changes.size() + ".");
        }

        @Override
        String describeLeftOut(String keys) {
            return "The prefix has " + keys + ". The import never deletes such keys.";
        }

        private void noteHolder(KeyValue stored) {
            if (LockKeys.isHeld(stored)) {
                held.add(stored.key());
            } else if (stored.expiresAt().isEmpty()) {
                conditions.put(stored.key(), LockKeys.whileFree(stored));
            }
        }

        private boolean mayChange(String key) {
            if (held.contains(key)) {
                streams.tell("The key '" + key + "' is locked, so it stays unchanged.");
            }
            return !held.contains(key);
        }

        private JsonArray readInput() {
            try {
                return new JsonArray(Buffer.buffer(streams.input().readNBytes(3 * MAX_CHARACTERS)));
            } catch (IOException | DecodeException failure) {
                Matcher line = Pattern.compile("(?s).*line: (\\d+)").matcher(String.valueOf(failure.getMessage()));
                String where = line.lookingAt() ? " Check line " + line.group(1) + "." : "";
                throw CliFailure.usage("The input is not a complete JSON array, as 'trivet export' prints it."
                        + " Nothing was changed." + where);
            }
        }

        private CliFailure invalid(Object entry, String reason) {
            Object key = entry instanceof JsonObject json ? json.getValue("key") : null;
            String name = "Entry " + (seen.size() + 1) + (key == null ? "" : " (key '" + key + "')");
            return CliFailure.usage(name + " " + reason + ". Nothing was changed.");
        }

        private void putIfChanged(Object entry, Map<String, String> stored, Batch batch) {
            if (!(entry instanceof JsonObject json
                    && json.size() == 3
                    && json.getValue("key") instanceof String key
                    && json.getValue("type") instanceof String type
                    && json.getValue("text", json.getValue("base64")) instanceof String content)) {
                throw invalid(entry, "needs exactly three strings: 'key', 'type', and either 'text' or 'base64'");
            }
            if (!json.containsKey("text") && (content.length() % 4 != 0 || !content.matches(BASE64))) {
                throw invalid(entry, "has invalid 'base64'");
            }
            if (!seen.add(key)) {
                throw invalid(entry, "repeats the key of an earlier entry");
            }
            byte[] value = json.containsKey("text")
                    ? Buffer.buffer(content).getBytes()
                    : Base64.getDecoder().decode(content);
            String freeType = LockKeys.withoutHolder(type);
            String wanted = format(key, freeType, value);
            if (LockKeys.endsWithHolder(prefix + key, type, false)) {
                streams.tell("The entry '" + key + "' is a lock, so it is left out.");
            } else if (!wanted.equals(stored.get(key)) && mayChange(prefix + key)) {
                WriteOptions condition = conditions.getOrDefault(prefix + key, new WriteOptions());
                batch.put(prefix + key, Buffer.buffer(value), condition.setContentType(freeType));
                changes.add((stored.containsKey(key) ? "- " + stored.get(key) + "\n" : "") + "+ " + wanted);
            }
        }
    }
}
