package io.trivet.cli.keys;

import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.cli.admin.SitesCommand;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.client.TrivetClient;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints each page as it arrives, so that a list of any length needs little memory. */
@Command(
        description = "Lists keys in byte order, one on each line.",
        footer = {"  trivet list config/ --values", "  trivet list config/ -0 | xargs -0 -n 1 trivet get --"})
public final class ListKeysCommand extends ClientCommand {
    private static final int PAGE_KEYS = 1_000;

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "The start of the keys. Default: all keys.")
    private String prefix = "";

    @Mixin
    private RangeOptions range;

    @Option(names = "--reverse", description = "Starts with the highest key.")
    private boolean reverse;

    @Option(names = "--delimiter", paramLabel = "TEXT", description = "Prints folders that end with this text.")
    private String delimiter;

    @Option(names = "--snapshot", description = "Lists up to 10,000 keys at one moment.")
    private boolean snapshot;

    @Option(names = "--values", description = "Also prints the values.")
    private boolean values;

    @Option(names = "--conflicts", description = "Lists only the keys that linked sites wrote concurrently.")
    private boolean conflicts;

    @Option(names = "--limit", paramLabel = "N", description = "Stops after this many keys.")
    private long limit = Long.MAX_VALUE;

    @Option(
            names = {"-0", "--null"},
            description = "Prints exact keys that end with a NUL byte.")
    private boolean exact;

    @Override
    protected int run() {
        if (limit < 1) {
            throw CliFailure.usage("--limit must be at least 1.");
        }
        if (snapshot && limit != Long.MAX_VALUE) {
            throw CliFailure.usage("--snapshot lists all keys, so it takes no --limit. Use --start and --end.");
        }
        if (exact && (values || shared.json() || streams.outputIsTerminal())) {
            throw CliFailure.usage("--null needs a pipe or a file, and cannot be combined with --values or JSON.");
        }
        ListOptions list = new ListOptions()
                .setValues(values)
                .setOnlyConflicts(conflicts)
                .setRange(range.start, range.end)
                .setReverse(reverse)
                .setDelimiter(delimiter)
                .setSnapshot(snapshot);
        long found = forEachKey(client, prefix, list, limit, this::printFolder, this::print);
        if (conflicts && found == 0) {
            SitesCommand.tryStatus(client)
                    .filter(status -> SitesCommand.hasState(status, "none"))
                    .ifPresent(none -> streams.tell("This cluster is not linked to a site, so it has no conflicts."));
        }
        return 0;
    }

    /** Returns the number of keys. */
    static long forEachKey(
            TrivetClient client,
            String prefix,
            ListOptions options,
            long limit,
            Consumer<String> onFolder,
            Consumer<KeyValue> action) {
        long left = limit;
        do {
            KeyPage page = client.list(prefix, options.setLimit((int) Math.min(left, PAGE_KEYS)))
                    .await();
            page.folders().forEach(onFolder);
            page.entries().forEach(action);
            left -= page.folders().size() + page.entries().size();
            options.setAfter(page.next().orElse(null));
        } while (left > 0 && options.getAfter() != null);
        return limit - left;
    }

    private void print(KeyValue entry) {
        if (exact) {
            printExact(entry.key());
        } else if (shared.json()) {
            streams.printJson(EntryFormat.json(entry));
        } else if (values) {
            streams.printFields(entry.key(), EntryFormat.text(entry));
        } else {
            streams.printFields(entry.key());
        }
    }

    private void printFolder(String name) {
        if (exact) {
            printExact(name);
        } else if (shared.json()) {
            streams.printJson(JsonObject.of("folder", name));
        } else {
            streams.printFields(name);
        }
    }

    private void printExact(String key) {
        // The reader would take the rest of such a key for another key, even one outside the prefix.
        if (key.indexOf(0) >= 0) {
            throw new CliFailure(
                    CliFailure.LOCAL,
                    "The key '" + PrintableText.line(key) + "' contains a NUL byte. Use --output json.");
        }
        streams.write((key + '\0').getBytes(StandardCharsets.UTF_8));
    }
}
