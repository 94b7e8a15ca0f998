package io.trivet.cli.keys;

import io.trivet.api.KeyEvent;
import io.trivet.api.WatchOptions;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.client.KeyWatch;
import io.vertx.core.json.JsonObject;
import java.util.Iterator;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches events on demand, so that a slow reader of the output slows down the watch. */
@Command(
        description = {
            "Prints changes of keys until you stop it.",
            "After a line 'reset', a 'put' follows for each key that still exists."
        },
        footer = {
            "  trivet watch config/",
            "  trivet watch config/ --existing -o json",
            "  trivet watch jobs/ --limit 1"
        })
public final class WatchKeysCommand extends ClientCommand {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "The start of the keys. Default: all keys.")
    private String prefix = "";

    @Option(names = "--existing", description = "Prints the existing keys first.")
    private boolean existing;

    @Option(names = "--keys-only", description = "Leaves out the values.")
    private boolean keysOnly;

    @Option(names = "--limit", paramLabel = "N", description = "Stops after this many changes.")
    private long limit = Long.MAX_VALUE;

    @Override
    protected int run() {
        if (limit < 1) {
            throw CliFailure.usage("--limit must be at least 1.");
        }
        KeyWatch watch = client.watch(
                        prefix, new WatchOptions().setValues(!keysOnly).setExisting(existing))
                .await();
        Iterator<KeyEvent> events = watch.blockingStream().iterator();
        long left = limit;
        try {
            while (left > 0 && events.hasNext()) {
                KeyEvent event = events.next();
                print(event);
                if (event.isChange()) {
                    left--;
                }
            }
        } finally {
            watch.close();
        }
        return 0;
    }

    private void print(KeyEvent event) {
        String type = event.type().name().toLowerCase(Locale.ROOT);
        if (shared.json()) {
            JsonObject json =
                    event.isChange() ? JsonObject.of("event", type, "key", event.key()) : JsonObject.of("event", type);
            streams.printJson(event.entry() == null ? json : json.mergeIn(EntryFormat.json(event.entry())));
        } else if (event.entry() != null && event.entry().hasValue()) {
            streams.printFields(type, event.key(), EntryFormat.text(event.entry()));
        } else {
            switch (event.type()) {
                case READY -> streams.tellPerson("Watching. Press Ctrl-C to stop.");
                case DISCONNECTED -> streams.tell("The connection is lost. Reconnecting.");
                case RESET -> streams.printFields(type);
                default -> streams.printFields(type, event.key());
            }
        }
    }
}
