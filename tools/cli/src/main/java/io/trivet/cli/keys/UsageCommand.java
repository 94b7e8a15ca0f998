package io.trivet.cli.keys;

import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.MoveProgressBar;
import io.trivet.cli.terminal.PrintableText;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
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

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "The start of the keys. Default: all keys.")
    private String prefix = "";

    @Option(names = "--delimiter", paramLabel = "TEXT", description = "The text that ends a folder. Default: /")
    private String delimiter = "/";

    private final TreeSet<Usage> largest =
            new TreeSet<>(Comparator.comparingLong(Usage::bytes).reversed().thenComparing(Usage::name));
    private Usage folder = new Usage("", 0, 0);
    private Usage total = new Usage("(total)", 0, 0);

    private record Usage(String name, long keys, long bytes) {
        Usage plusKey(long keyBytes) {
            return new Usage(name, keys + 1, bytes + keyBytes);
        }
    }

    @Override
    protected int run() {
        int keysPerUpdate = streams.errorIsTerminal() ? 1_000 : 100_000;
        ListOptions list = new ListOptions().setValues(false);
        try (MoveProgressBar progress = new MoveProgressBar("", streams.errorWriter(), streams.errorIsTerminal())) {
            ListKeysCommand.forEachKey(client, prefix, list, Long.MAX_VALUE, none -> {}, entry -> {
                add(entry);
                if (total.keys % keysPerUpdate == 0) {
                    progress.show("Counted " + total.keys + " keys with " + PrintableText.size(total.bytes) + ".");
                }
            });
        }
        print();
        return 0;
    }

    private void add(KeyValue entry) {
        int end = entry.key().indexOf(delimiter, prefix.length());
        String name = end < 0 ? entry.key() : entry.key().substring(0, end + delimiter.length());
        long bytes = entry.key().getBytes(StandardCharsets.UTF_8).length + entry.size();
        Usage before = name.equals(folder.name) ? folder : new Usage(name, 0, 0);
        folder = before.plusKey(bytes);
        largest.remove(before);
        largest.add(folder);
        if (largest.size() > ROWS) {
            largest.pollLast();
        }
        total = total.plusKey(bytes);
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
        largest.forEach(row -> table.row(PrintableText.size(row.bytes), row.keys, row.name));
        table.row(PrintableText.size(total.bytes), total.keys, total.name).print(streams);
    }
}
