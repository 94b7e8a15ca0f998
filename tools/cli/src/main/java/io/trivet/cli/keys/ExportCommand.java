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
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.client.Batch;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
        Map<String, String> entries = preferSnapshot();
        if (entries.isEmpty()) {
            throw new CliFailure(
                    CliFailure.NOT_FOUND, "The prefix '" + prefix + "' has no key to export. Check the spelling.");
        }
        streams.printUnescaped("[\n" + String.join(",\n", entries.values()) + "\n]");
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
        characters = 0;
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
    @Command(
            description = {"Stores an export.", "Needs a confirmation before it overwrites or deletes a key."},
            footer = {"  trivet import app/ --file app.json", "  trivet import app/ --delete --yes < app.json"})
    public static final class Import extends ExportCommand {
        private static final int KEYS_PER_TIMEOUT = 500;
        private static final String BASE64 = "[A-Za-z0-9+/]*={0,2}";

        @Option(
                names = "--delete",
                description = "Also deletes the keys that the text lacks, unless they expire or are locked.")
        private boolean delete;

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "Default: standard input, which leaves no way to answer a question.")
        private File file;

        @Mixin
        private Confirmation confirmation;

        private final Set<String> seen = new HashSet<>();
        private final Map<String, WriteOptions> conditions = new HashMap<>();
        private final Set<String> held = new HashSet<>();

        /** The stored (-) and the new (+) entry of each key that differs. */
        private final Map<String, String> changes = new LinkedHashMap<>();

        private Batch batch;
        private boolean leavesLockedKeys;

        @Override
        protected int run() {
            if (delete && (prefix.isEmpty() || Character.isLetterOrDigit(prefix.codePointBefore(prefix.length())))) {
                throw CliFailure.usage("--delete needs a prefix that ends with a separator, such as 'app/', because"
                        + " 'app' also covers 'apple'. Nothing was changed.");
            }
            JsonArray input = readInput();
            if (delete && input.isEmpty()) {
                throw CliFailure.usage("The input has no keys, so --delete would delete all. Nothing was changed."
                        + " If you want that, use 'trivet delete --prefix'.");
            }
            confirm(confirmation, "import", () -> plan(input));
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
            done(JsonObject.of("changed", changes.size()), "Changed keys: " + changes.size() + ".");
            return leavesLockedKeys ? CliFailure.CONDITION_FAILED : 0;
        }

        /** Also fills the batch. */
        private CommandPlan plan(JsonArray input) {
            seen.clear();
            conditions.clear();
            held.clear();
            changes.clear();
            batch = client.batch();
            leavesLockedKeys = false;
            Map<String, String> stored = readEntries(new ListOptions(), this::noteStored);
            input.forEach(entry -> putIfChanged(entry, stored));
            Map<Boolean, List<String>> written =
                    changes.keySet().stream().collect(Collectors.partitioningBy(conditions::containsKey));
            List<String> deleted = new ArrayList<>();
            stored.forEach((key, old) -> {
                if (delete && !seen.contains(key) && mayChange(prefix + key)) {
                    batch.delete(prefix + key, condition(prefix + key));
                    changes.put(prefix + key, "- " + old);
                    deleted.add(prefix + key);
                }
            });
            if (confirmation.isDryRun()) {
                changes.values().forEach(streams::printUnescaped);
            }
            return CommandPlan.of(!written.get(true).isEmpty() || !deleted.isEmpty())
                    .andKeys("Keys to create", written.get(false).size(), written.get(false))
                    .andKeys("Keys to overwrite", written.get(true).size(), written.get(true))
                    .andKeys("Keys to delete", deleted.size(), deleted);
        }

        @Override
        String describeLeftOut(String keys) {
            return "The prefix has " + keys + ". The import never deletes such keys.";
        }

        private void noteStored(KeyValue stored) {
            conditions.put(
                    stored.key(), stored.expiresAt().isEmpty() ? LockKeys.whileFree(stored) : new WriteOptions());
            if (LockKeys.isHeld(stored)) {
                held.add(stored.key());
            }
        }

        /** The plan shows an absent key as new, so the import must not overwrite it if it appears meanwhile. */
        private WriteOptions condition(String key) {
            return conditions.getOrDefault(key, new WriteOptions().setIfAbsent());
        }

        private boolean mayChange(String key) {
            if (held.contains(key)) {
                streams.tell("The key '" + key + "' is locked, so it stays unchanged.");
                leavesLockedKeys = true;
            }
            return !held.contains(key);
        }

        private JsonArray readInput() {
            try (InputStream in = file == null ? streams.input() : new BufferedInputStream(new FileInputStream(file))) {
                return new JsonArray(Buffer.buffer(in.readNBytes(3 * MAX_CHARACTERS)));
            } catch (IOException failure) {
                throw CliFailure.usage("Cannot read the input: " + failure.getMessage() + ". Nothing was changed.");
            } catch (DecodeException failure) {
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

        private void putIfChanged(Object entry, Map<String, String> stored) {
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
                batch.put(
                        prefix + key,
                        Buffer.buffer(value),
                        condition(prefix + key).setContentType(freeType));
                changes.put(
                        prefix + key, (stored.containsKey(key) ? "- " + stored.get(key) + "\n" : "") + "+ " + wanted);
            }
        }
    }
}
