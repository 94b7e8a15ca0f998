package io.trivet.cli.admin;

import io.trivet.backup.BackupSource;
import io.trivet.backup.StoredBackup;
import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.format.SavedVersion;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.connection.ClusterOptions;
import io.trivet.cli.terminal.EntryFormat;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** A command that reads a backup, and needs no cluster. */
@Command(
        footerHeading = "%nExamples:%n",
        parameterListHeading = "%n",
        optionListHeading = "%nOptions:%n",
        abbreviateSynopsis = true)
public abstract class BackupFileCommand {
    static final String SOURCE_HELP =
            "A file or s3://BUCKET/PATH. A directory, or a path that ends with a slash, means its newest backup.";

    @Parameters(paramLabel = "SOURCE", description = SOURCE_HELP)
    private String source;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "In a directory, also considers the backups that were made with this prefix.")
    String prefix = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "text (default) or json.")
    private ClusterOptions.Format format;

    @ParentCommand
    private ClientCommand parent;

    /** Returns the exit code, or throws a {@code CliFailure}. */
    public abstract int execute(StandardStreams streams);

    final boolean json() {
        return format == null ? parent.shared.json() : format == ClusterOptions.Format.JSON;
    }

    final BackupSource open() {
        return BackupSource.of(BackupLocation.parse(source, System.getenv()), prefix);
    }

    final StoredBackup verify(StandardStreams streams) {
        return BackupOutput.run(streams, progress -> open().verify(entry -> {}, progress));
    }

    @Command(
            name = "verify",
            description = "Checks that a backup is complete and undamaged.",
            footer = {"  trivet backup verify shop.backup", "  trivet backup verify s3://backups/trivet/"})
    static final class Verify extends BackupFileCommand {
        @Override
        public int execute(StandardStreams streams) {
            StoredBackup backup = verify(streams);
            if (json()) {
                streams.printJson(BackupOutput.json(backup));
            } else {
                streams.printFields(backup.path() + " is intact.");
            }
            return 0;
        }
    }

    @Command(
            name = "inspect",
            description = "Describes a backup, or lists its keys and values.",
            footer = {
                "  trivet backup inspect /var/backups/trivet/",
                "  trivet backup inspect shop.backup --keys --prefix shop/orders/ | sort",
                "  trivet backup inspect shop.backup --values --prefix shop/limit"
            })
    static final class Inspect extends BackupFileCommand {
        @Option(names = "--keys", description = "Lists the keys that start with --prefix, in no particular order.")
        private boolean keys;

        @Option(names = "--values", description = "Lists the same keys as --keys, with their values.")
        private boolean values;

        @Option(
                names = "--versions",
                description = "Prints each key that has several versions from linked sites, as JSON with all values.")
        private boolean versions;

        @Override
        public int execute(StandardStreams streams) {
            if (versions) {
                BackupOutput.run(streams, unused -> open().read(entry -> printVersions(entry, streams)));
            } else if (keys || values) {
                BackupOutput.run(streams, unused -> open().read(entry -> print(entry, streams)));
            } else {
                BackupOutput.describe(verify(streams), json(), streams);
            }
            return 0;
        }

        private void printVersions(BackupEntry entry, StandardStreams streams) {
            if (entry.hasFurtherVersions() && entry.key().startsWith(prefix)) {
                JsonArray all = new JsonArray(
                        entry.versions().stream().map(Inspect::toJson).toList());
                streams.printJson(JsonObject.of("key", entry.key(), "versions", all));
            }
        }

        private static JsonObject toJson(SavedVersion version) {
            JsonObject json = JsonObject.of("site", version.site(), "count", version.count())
                    .put(
                            "modified_at",
                            Instant.ofEpochMilli(version.modifiedMillis()).toString());
            if (version.expiryMillis() != 0) {
                json.put(
                        "expires_at",
                        Instant.ofEpochMilli(version.expiryMillis()).toString());
            }
            return json.put("type", version.type()).put("value", EntryFormat.json(version.value()));
        }

        private void print(BackupEntry entry, StandardStreams streams) {
            if (!entry.key().startsWith(prefix)) {
                return;
            }
            if (json()) {
                streams.printJson(describe(entry));
            } else if (values) {
                streams.printFields(entry.key(), EntryFormat.text(entry.value()));
            } else {
                streams.printFields(entry.key());
            }
        }

        private JsonObject describe(BackupEntry entry) {
            JsonObject line = JsonObject.of(
                    "key", entry.key(), "size", entry.value().length, "type", entry.type(), "version", entry.version());
            if (entry.expiresAt() != null) {
                line.put("expires_at", entry.expiresAt().toString());
            }
            return values ? line.put("value", EntryFormat.json(entry.value())) : line;
        }
    }
}
