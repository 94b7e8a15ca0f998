package io.trivet.cli.keys;

import io.trivet.api.KeyPage;
import io.trivet.api.ListOptions;
import io.trivet.api.impl.Plurals;
import io.trivet.api.impl.SizeText;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.MoveProgressBar;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds up a list without values. The keys of a folder arrive together, so only the largest folders need memory. */
@Command(
        description = {"Shows the keys and bytes of the largest folders.", "The time grows with the number of keys."},
        footer = {"  trivet usage", "  trivet usage logs/", "  trivet usage --delimiter :"})
public final class UsageCommand extends ClientCommand {
    private static final int ROWS = 100;
    private static final int PAGE_KEYS = 1_000;

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "The start of the keys. Default: all keys.")
    private String prefix = "";

    @Option(names = "--delimiter", paramLabel = "TEXT", description = "The text that ends a folder. Default: /")
    private String delimiter = "/";

    private final TreeSet<Usage> largest =
            new TreeSet<>(Comparator.comparingLong(Usage::bytes).reversed().thenComparing(Usage::name));
    private Usage folder = new Usage("", 0, 0);
    private Usage total = new Usage("(total)", 0, 0);

    private record Usage(String name, long keys, long bytes) {
        Usage plus(Usage other) {
            return new Usage(name, keys + other.keys, bytes + other.bytes);
        }
    }

    @Override
    protected int run() {
        int keysPerUpdate = streams.errorIsTerminal() ? 1_000 : 100_000;
        ListOptions list =
                new ListOptions().setValues(false).setHistoryBytes(true).setLimit(PAGE_KEYS);
        try (MoveProgressBar progress = new MoveProgressBar("", streams.errorWriter(), streams.errorIsTerminal())) {
            do {
                KeyPage page = client.list(prefix, list).await();
                long updates = total.keys / keysPerUpdate;
                keysOf(page).forEach(this::add);
                if (total.keys / keysPerUpdate > updates) {
                    progress.show("Counted " + Plurals.count(total.keys, "key") + " with "
                            + SizeText.format(total.bytes) + ".");
                }
                list.setAfter(page.next().orElse(null));
            } while (list.getAfter() != null);
        }
        print();
        return 0;
    }

    /** Returns the values and the histories in the order of the list. */
    private static List<Usage> keysOf(KeyPage page) {
        List<Usage> keys = new ArrayList<>();
        page.entries().forEach(entry -> keys.add(new Usage(entry.key(), 1, utf8(entry.key()).length + entry.size())));
        page.historyBytes().forEach((key, bytes) -> keys.add(new Usage(key, 0, bytes)));
        keys.sort(Comparator.comparing(key -> utf8(key.name), Arrays::compareUnsigned));
        return keys;
    }

    private static byte[] utf8(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private void add(Usage key) {
        int end = key.name.indexOf(delimiter, prefix.length());
        String name = end < 0 ? key.name : key.name.substring(0, end + delimiter.length());
        Usage before = name.equals(folder.name) ? folder : new Usage(name, 0, 0);
        folder = before.plus(key);
        largest.remove(before);
        largest.add(folder);
        if (largest.size() > ROWS) {
            largest.pollLast();
        }
        total = total.plus(key);
    }

    private void print() {
        if (shared.json()) {
            List<JsonObject> rows = largest.stream()
                    .map(row -> JsonObject.of("name", row.name, "keys", row.keys, "bytes", row.bytes))
                    .toList();
            streams.printJson(JsonObject.of("keys", total.keys, "bytes", total.bytes, "largest", rows));
            return;
        }
        AlignedTable table = new AlignedTable().row("BYTES", "KEYS", "NAME");
        largest.forEach(row -> table.row(SizeText.format(row.bytes), row.keys, row.name));
        table.row(SizeText.format(total.bytes), total.keys, total.name).print(streams);
    }
}
