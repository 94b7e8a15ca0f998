package io.trivet.cli.admin;

import io.trivet.auth.UsersJson;
import io.trivet.backup.BackupException;
import io.trivet.backup.BackupSource;
import io.trivet.backup.RestoreCounts;
import io.trivet.backup.RestoreCounts.Fate;
import io.trivet.backup.RestoreJob;
import io.trivet.backup.RestoreOptions;
import io.trivet.backup.RestoreOptions.Existing;
import io.trivet.backup.StoredBackup;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.PrintableText;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup, and reports what happened to its keys. */
@Command(
        name = "restore",
        description = {
            "Writes the keys of a backup into the cluster.",
            "Checks the whole file first. Leaves out locks and expired keys, and deletes no key. After an"
                    + " interruption, run the same command again.",
            "An empty cluster also gets the backup's quotas and history rules, and its users if you confirm them."
        },
        footer = {
            "  trivet restore /var/backups/trivet/",
            "  trivet restore s3://backups/trivet/ --prefix shop/ --existing keep --dry-run"
        })
public final class RestoreCommand extends ClientCommand {
    @Parameters(paramLabel = "SOURCE", description = BackupFileCommand.SOURCE_HELP)
    private String source;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Restores only keys that start with this text.")
    private String prefix = "";

    @Option(
            names = "--existing",
            paramLabel = "CHOICE",
            description = "For keys that exist with another value: fail before any write (default), keep or overwrite.")
    private Existing existing = Existing.FAIL;

    @Option(
            names = "--skip",
            paramLabel = "PREFIX",
            description = "Leaves out the keys that start with this text. You can repeat this option.")
    private List<String> skip = new ArrayList<>();

    @Option(names = "--dry-run", description = "Only reports what would happen.")
    private boolean dryRun;

    @Option(
            names = "--teams",
            description = "Restores no keys, but the users, quotas and history rules that the cluster lacks.")
    private boolean teams;

    @Option(names = "--users", description = "Restores no keys, but the users and tokens of 'trivet backup --users'.")
    private boolean users;

    @Override
    protected int run() {
        if (skip.contains("")) {
            throw CliFailure.usage("--skip must not be empty, because it would leave out every key.");
        }
        BackupLocation location = BackupLocation.parse(source, System.getenv());
        TeamsRestore teamsRestore = new TeamsRestore(vertx, client, streams, dryRun);
        if (teams && (users || !prefix.isEmpty())) {
            throw CliFailure.usage("--teams excludes --users and --prefix.");
        } else if (users || teams) {
            StoredBackup backup = BackupOutput.run(
                    streams, progress -> BackupSource.of(location, prefix).verify(entry -> {}, progress));
            if (users) {
                restoreUsers(backup);
            } else {
                teamsRestore.onRequest(backup);
            }
            String summary = dryRun ? "This was a dry run. Nothing was changed." : "Done. No key was changed.";
            return printResult(
                    JsonObject.of("backup", BackupOutput.json(backup), "dry_run", dryRun), () -> streams.tell(summary));
        }
        RestoreOptions options = new RestoreOptions(prefix, skip, existing, dryRun);
        RestoreJob.Result result =
                BackupOutput.run(streams, progress -> new RestoreJob(vertx, client, options, progress).run(location));
        if (shared.json()) {
            printJson(result);
        } else {
            printTable(result);
        }
        tellFurtherVersions(result);
        try {
            RestoreJob.requireNoConflicts(result.counts());
            RestoreJob.requireNoRejections(result.counts());
        } catch (BackupException failure) {
            throw BackupOutput.withExitCode(failure);
        }
        if (prefix.isEmpty()) {
            teamsRestore.afterKeys(result);
        }
        return 0;
    }

    private void restoreUsers(StoredBackup backup) {
        JsonObject saved = backup.contents()
                .header()
                .users()
                .orElseThrow(() -> CliFailure.usage(
                        backup.path() + " was saved without --users, so it has no tokens. Nothing was changed."
                                + " To restore the users without tokens, use --teams."));
        UsersJson.parseCluster(saved.encode())
                .entries()
                .forEach(entry ->
                        streams.tell("The backup has the " + entry.user().role().text() + " " + entry.name() + "."));
        JsonObject current = client.admin().users().await();
        long version = current.getLong("version");
        if (version > 0 && existing != Existing.OVERWRITE && !saved.equals(current.getJsonObject("cluster"))) {
            throw new CliFailure(
                    CliFailure.CONDITION_FAILED,
                    "The cluster has other users. Nothing was changed. '--existing overwrite' replaces them,"
                            + " which can bring back removed users and revoked tokens.");
        }
        if (!dryRun) {
            client.admin().replaceUsers(saved, version).await();
        }
    }

    private void tellFurtherVersions(RestoreJob.Result result) {
        long keys = result.counts().keysWithFurtherVersions();
        if (keys > 0) {
            streams.tell(PrintableText.count(keys) + (keys == 1 ? " key has" : " keys have")
                    + " further versions from linked sites. A restore writes only the version that a read shows."
                    + " To get all versions, run: trivet backup inspect "
                    + PrintableText.line(result.backup().path()) + " --versions");
        }
    }

    private void printJson(RestoreJob.Result result) {
        JsonObject json = JsonObject.of("backup", BackupOutput.json(result.backup()), "dry_run", dryRun);
        for (Fate fate : Fate.values()) {
            json.put(fate.name().toLowerCase(Locale.ROOT), result.counts().of(fate));
        }
        streams.printJson(json.put("with_further_versions", result.counts().keysWithFurtherVersions()));
    }

    private void printTable(RestoreJob.Result result) {
        RestoreCounts counts = result.counts();
        AlignedTable table = new AlignedTable()
                .row("File", result.backup().path())
                .row("Moment", result.backup().contents().header().moment());
        for (Fate fate : Fate.values()) {
            if (counts.of(fate) > 0 || fate == Fate.CREATED) {
                table.row(label(fate), PrintableText.count(counts.of(fate)));
            }
        }
        table.print(streams);
        if (dryRun) {
            streams.tell("This was a dry run. Nothing was changed.");
        }
    }

    private String label(Fate fate) {
        return switch (fate) {
            case CREATED -> dryRun ? "Keys to create" : "Created keys";
            case OVERWRITTEN -> dryRun ? "Keys to overwrite" : "Overwritten keys";
            case UNCHANGED -> "Already as in the backup";
            case KEPT -> dryRun ? "Keys to keep" : "Kept keys";
            case CONFLICTING -> "Keys with another value";
            case REJECTED -> "Rejected by the cluster";
            case EXPIRED -> "Left out: expired";
            case LOCKS -> "Left out: keys of locks";
            case SKIPPED -> "Left out: --skip, console";
        };
    }
}
