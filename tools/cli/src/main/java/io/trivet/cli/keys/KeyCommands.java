package io.trivet.cli.keys;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.ListOptions;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.keys.SupervisedCommand.Leftovers;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.cli.terminal.PrintableText;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for a single key. */
public final class KeyCommands {
    private KeyCommands() {}

    /** A shell removes the quotes of an ETag that was pasted. */
    static String quoted(String etag) {
        return etag != null && etag.matches("[\\w-]+") ? '"' + etag + '"' : etag;
    }

    /** Gives an option all further arguments, even those that look like options. */
    static final class RemainingArguments implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
            Stream<String> rest = Stream.generate(arguments::pop).limit(arguments.size());
            option.setValue(rest.dropWhile("--"::equals).toList());
        }
    }

    abstract static class OnKey extends ClientCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = "Up to 1,024 bytes of UTF-8.")
        String key;

        CliFailure notFound() {
            return new CliFailure(CliFailure.NOT_FOUND, "The key '" + PrintableText.line(key) + "' does not exist.");
        }
    }

    abstract static class Write extends OnKey {
        @Option(
                names = "--if-match",
                paramLabel = "ETAG",
                description = "Requires this ETag. '*' requires that the key exists.")
        private String ifMatch;

        @Option(
                names = "--idempotency-key",
                paramLabel = "UUID",
                description = "Repeats a write whose outcome was unknown.")
        private UUID idempotencyKey;

        WriteOptions options() {
            return new WriteOptions().setIfMatch(quoted(ifMatch)).setIdempotencyKey(idempotencyKey);
        }

        /** The server's message about a failed condition names HTTP headers, and covers all conditions at once. */
        <T> T await(Supplier<T> write) {
            try {
                return write.get();
            } catch (ConditionFailedException failure) {
                String state = failure.currentEtag()
                        .map(etag -> ifMatch == null ? "already exists" : "has another ETag: " + etag)
                        .orElse("does not exist");
                throw new CliFailure(
                        CliFailure.CONDITION_FAILED,
                        "The key '" + PrintableText.line(key) + "' " + state + ". Nothing was changed.");
            }
        }
    }

    @Command(
            description = {
                "Prints the value of a key.",
                "A file or a pipe gets the exact bytes, without a final line feed."
            },
            footer = {
                "  trivet get greeting",
                "  trivet get logo > logo.png",
                "  trivet get greeting -o json | jq -r .etag"
            })
    public static final class Get extends OnKey {
        @Option(names = "--versions", description = "Prints all versions that linked sites wrote concurrently.")
        private boolean versions;

        private int printVersions() {
            KeyVersions all = client.versions(key).await().orElseThrow(this::notFound);
            if (shared.json()) {
                streams.printJson(EntryFormat.json(key, all));
                return 0;
            }
            for (KeyVersions.Version version : all.versions()) {
                streams.printFields(version.site(), version.modifiedAt().toString(), EntryFormat.text(version.value()));
            }
            if (all.versions().size() > 1) {
                streams.tellPerson("To replace these versions, use 'trivet put' with: --if-match " + all.etag());
            }
            return 0;
        }

        @Override
        protected int run() {
            if (versions) {
                return printVersions();
            }
            KeyValue entry = client.get(key).await().orElseThrow(this::notFound);
            int conflicts = entry.conflicts().orElse(0);
            if (conflicts > 0) {
                streams.tell("Linked sites wrote " + (conflicts + 1) + " versions of this key concurrently."
                        + " To see them all, add --versions.");
            }
            if (shared.json()) {
                streams.printJson(EntryFormat.json(entry));
            } else if (streams.outputIsTerminal()) {
                streams.printUnescaped(
                        PrintableText.lines(EntryFormat.text(entry)).replaceFirst("\n\\z", ""));
            } else {
                streams.write(entry.value());
            }
            return 0;
        }
    }

    @Command(
            description = "Stores a value from an argument, a file or standard input.",
            footer = {
                "  trivet put greeting hello",
                "  trivet put logo --file logo.png --content-type image/png",
                "  date | trivet put started --ttl 1h --if-absent",
                "  trivet put services/web/$HOSTNAME 10.0.0.7:80 --register --while ./server",
                "  trivet put flags -- --verbose"
            })
    public static final class Put extends Write {
        /** The highest MAX_VALUE_SIZE that a node can have. */
        private static final int MAX_MIB = 2;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "VALUE",
                description = "The value. Default: standard input.")
        private String value;

        @Option(names = "--if-absent", description = "Requires that the key does not exist.")
        private boolean ifAbsent;

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "Reads the value from a file; - is standard input.")
        private File file;

        @Option(names = "--ttl", paramLabel = "TIME", description = "Lets the key expire, for example after 30s or 7d.")
        private Duration ttl;

        @Option(
                names = "--content-type",
                paramLabel = "TYPE",
                description = "Default: text/plain for an argument, otherwise application/octet-stream.")
        private String contentType;

        @Option(
                names = "--register",
                description = "With --while: creates a lost key again, instead of stopping the command.")
        private boolean register;

        @Option(
                names = "--while",
                paramLabel = "COMMAND...",
                parameterConsumer = RemainingArguments.class,
                description = "Keeps a new key alive while the command runs. Must come last. Default TTL: 15s.")
        private List<String> command;

        @Override
        protected int run() {
            WriteOptions options =
                    options().setTtl(ttl).setContentType(contentType).setIfNoneMatch(ifAbsent ? "*" : null);
            if (value != null && file != null) {
                throw CliFailure.usage("Give either VALUE or --file, not both.");
            }
            if (ifAbsent && options.getIfMatch() != null) {
                throw CliFailure.usage("Give either --if-absent or --if-match, not both.");
            }
            if (register && command == null) {
                throw CliFailure.usage("--register needs --while and a command.");
            }
            if (command != null) {
                return runWhileOwned(options);
            }
            Future<WriteResult> put =
                    value == null ? client.put(key, readValue(), options) : client.put(key, value, options);
            WriteResult result = await(put::await);
            return done(EntryFormat.json(key, result), (result.created() ? "Created '" : "Replaced '") + key + "'.");
        }

        private int runWhileOwned(WriteOptions options) {
            if (command.isEmpty() || options.getIfMatch() != null || options.getIdempotencyKey() != null) {
                throw CliFailure.usage("--while needs a command, and takes neither --if-match nor --idempotency-key.");
            }
            Buffer bytes = value == null ? readValue() : Buffer.buffer(value);
            String type = contentType == null && value != null ? "text/plain" : contentType;
            Duration lease = ttl == null ? Duration.ofSeconds(15) : ttl;
            SupervisedCommand child = new SupervisedCommand(streams, command, lease.dividedBy(10), Leftovers.STOP);
            try {
                return await(() -> register
                        ? child.runWith(client.register(key, bytes, type, lease, this::tellState))
                        : child.runWith(client.putOwned(key, bytes, type, lease), owned -> Map.of()));
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(invalid.getMessage().replace("'lease'", "--ttl"), invalid);
            } catch (OutcomeUnknownException unknown) {
                throw new CliFailure(CliFailure.UNKNOWN, unknown.getMessage() + " The command was not started.");
            }
        }

        private void tellState(Optional<String> problem) {
            String state = problem.map(reason -> "is not registered, and trivet keeps trying. " + reason)
                    .orElse("is registered.");
            streams.tell("'" + key + "' " + state);
        }

        private Buffer readValue() {
            if (file == null && streams.inputIsTerminal()) {
                throw CliFailure.usage("The value is missing. Give it as an argument, with --file, or through a pipe.");
            }
            boolean piped = file == null || file.getPath().equals("-");
            try (InputStream in = piped ? streams.input() : new FileInputStream(file)) {
                byte[] bytes = in.readNBytes((MAX_MIB << 20) + 1);
                if (bytes.length > MAX_MIB << 20) {
                    throw new CliFailure(
                            CliFailure.NOT_DONE, "The value is larger than " + MAX_MIB + " MiB. Nothing was changed.");
                }
                return Buffer.buffer(bytes);
            } catch (IOException failure) {
                throw CliFailure.usage("Cannot read the value: " + failure.getMessage() + ". Nothing was changed.");
            }
        }
    }

    @Command(
            description = {"Deletes a key, or all keys with a prefix.", "Only --prefix needs a confirmation."},
            footer = {
                "  trivet delete greeting",
                "  trivet delete greeting --if-match \"$etag\"",
                "  trivet delete --prefix tmp/ --dry-run"
            })
    public static final class Delete extends Write {
        @Option(names = "--prefix", description = "Deletes all keys that start with KEY, one by one.")
        private boolean prefix;

        @Mixin
        private Confirmation confirmation;

        @Mixin
        private RangeOptions range;

        private int deletePrefix() {
            if (key.isEmpty() || options().getIfMatch() != null || options().getIdempotencyKey() != null) {
                throw CliFailure.usage(
                        "--prefix must not be empty, and takes neither --if-match nor --idempotency-key.");
            }
            range.requireWithin(key);
            if (confirmation.isDryRun()) {
                listKeys();
            }
            CommandPlan plan = plan();
            confirm(confirmation, "delete", () -> plan);
            streams.tellPerson("Deleting ...");
            long deleted = client.deletePrefix(key, range.start, range.end).await();
            return done(JsonObject.of("prefix", key, "deleted", deleted), "Deleted keys: " + deleted + ".");
        }

        private void listKeys() {
            ListKeysCommand.forEachKey(client, key, withoutValues(), Long.MAX_VALUE, folder -> {}, entry -> {
                if (shared.json()) {
                    streams.printJson(EntryFormat.json(entry));
                } else {
                    streams.printFields(entry.key());
                }
            });
        }

        /** Shows each folder as one line. Otherwise the many keys in "app/" would hide that "apple" matches too. */
        private CommandPlan plan() {
            long count = client.count(key, range.start, range.end).await();
            KeyPage page = client.list(key, withoutValues().setDelimiter("/").setLimit(CommandPlan.NAMED_KEYS))
                    .await();
            String from = range.start == null ? "" : "', from '" + range.start;
            String below = range.end == null ? "" : "', below '" + range.end;
            return CommandPlan.of(true, "Keys that start with '" + key + from + below + "': " + count)
                    .and(page.folders().stream().map(folder -> "  " + folder + "..."))
                    .and(page.entries().stream().map(entry -> "  " + entry.key()))
                    .and(page.next().stream().map(more -> "  and more, which --dry-run lists"))
                    .and(Stream.of("This deletes them all, and may delete such keys that are written meanwhile."));
        }

        private ListOptions withoutValues() {
            return new ListOptions().setValues(false).setRange(range.start, range.end);
        }

        @Override
        protected int run() {
            if (prefix) {
                return deletePrefix();
            }
            if (confirmation.isDryRun() || range.start != null || range.end != null) {
                throw CliFailure.usage("--dry-run, --start and --end need --prefix.");
            }
            if (!await(client.delete(key, options())::await)) {
                throw notFound();
            }
            return done(JsonObject.of("key", key, "deleted", true), "Deleted '" + key + "'.");
        }
    }

    @Command(
            description = {"Adds to a counter, and prints the sum.", "An absent key counts as 0."},
            footer = {
                "  trivet increment visits",
                "  trivet increment stock -5 --min 0",
                "  trivet increment rate/ann --ttl 1m --max 100"
            })
    public static final class Increment extends Write {
        @Parameters(index = "1", arity = "0..1", paramLabel = "AMOUNT", description = "A 64-bit integer. Default: 1.")
        private long amount = 1;

        @Option(
                names = "--ttl",
                paramLabel = "TIME",
                description = "Lets a new counter expire. An existing counter keeps its expiry.")
        private Duration ttl;

        @Option(
                names = "--max",
                paramLabel = "N",
                description = "Changes nothing if the sum would exceed N, with exit code 4.")
        private long max = Long.MAX_VALUE;

        @Option(names = "--min", paramLabel = "N", description = "Does the same if the sum would fall below N.")
        private Long min;

        @Override
        protected int run() {
            WriteOptions options = options().setTtl(ttl).setMax(max);
            long sum = await(client.increment(key, amount, min == null ? options : options.setMin(min))::await);
            return printResult(JsonObject.of("key", key, "value", sum), () -> streams.printFields(Long.toString(sum)));
        }
    }
}
