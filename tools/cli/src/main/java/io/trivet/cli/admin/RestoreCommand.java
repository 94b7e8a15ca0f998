package io.trivet.cli.admin;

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
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.PrintableText;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup, and reports what happened to its keys. */
@Command(
        name = "restore",
        description = {
            "Writes the keys of a backup into the cluster.",
            "Checks the whole file first. Leaves out locks and expired keys, and deletes no key. After an"
                    + " interruption, run the command again with the same file.",
            "An empty cluster also gets the backup's quotas and history rules. Overwriting keys and restoring users"
                    + " need a confirmation."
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
            description = "For keys that exist with another value: fail before any write (default), keep, overwrite,"
                    + " or keep-newer, which overwrites only keys without a higher version than in the backup.")
    private Existing existing = Existing.FAIL;

    @Option(
            names = "--skip",
            paramLabel = "PREFIX",
            description = "Leaves out the keys that start with this text. You can repeat this option.")
    private List<String> skip = new ArrayList<>();

    @Option(
            names = "--teams",
            description = "Restores no keys, but the users, quotas and history rules that the cluster lacks.")
    private boolean teams;

    @Option(names = "--users", description = "Restores no keys, but the users and tokens of 'trivet backup --users'.")
    private boolean users;

    @Mixin
    private Confirmation confirmation;

    @Override
    protected int run() {
        if (skip.contains("")) {
            throw CliFailure.usage("--skip must not be empty, because it would leave out every key.");
        } else if (teams && (users || !prefix.isEmpty())) {
            throw CliFailure.usage("--teams excludes --users and --prefix.");
        }
        BackupLocation location = BackupLocation.parse(source, System.getenv());
        TeamsRestore teamsRestore =
                new TeamsRestore(vertx, client, streams, planner -> confirm(confirmation, "restore", planner));
        if (!users && !teams) {
            restoreKeys(location, teamsRestore);
            return 0;
        }
        StoredBackup backup = BackupOutput.run(
                streams, progress -> BackupSource.of(location, prefix).verify(entry -> {}, progress));
        if (users) {
            teamsRestore.replaceUsers(backup, existing == Existing.OVERWRITE);
        } else {
            teamsRestore.onRequest(backup);
        }
        return printResult(
                JsonObject.of("backup", BackupOutput.json(backup), "dry_run", false),
                () -> streams.tell("Done. No key was changed."));
    }

    private void restoreKeys(BackupLocation location, TeamsRestore teamsRestore) {
        boolean dryRun = confirmation.isDryRun();
        RestoreOptions choices = new RestoreOptions(prefix, skip, existing, dryRun);
        RestoreJob.Result result = BackupOutput.run(
                streams, progress -> new RestoreJob(vertx, client, choices, progress).run(location, this::confirmKeys));
        if (shared.json()) {
            printJson(result);
        } else {
            printTable(result);
        }
        tellFurtherVersions(result);
        // A key that was created again can have passed the version in the backup, and nothing shows that.
        CommandPlan.of(false)
                .andKeys(
                        "Check the kept keys",
                        result.counts().of(Fate.KEPT),
                        result.counts().firstKeys(Fate.KEPT))
                .lines()
                .forEach(line -> streams.tell(PrintableText.line(line)));
        if (dryRun) {
            for (Fate fate : List.of(Fate.OVERWRITTEN, Fate.KEPT, Fate.OUTDATED, Fate.CONFLICTING, Fate.HELD)) {
                result.counts()
                        .firstKeys(fate)
                        .forEach(key -> streams.tell(label(fate) + ": " + PrintableText.line(key)));
            }
        }
        try {
            RestoreJob.requireComplete(result, dryRun);
        } catch (BackupException failure) {
            throw BackupOutput.withExitCode(failure);
        }
        if (location.isFolder()
                && result.counts().of(Fate.CREATED) + result.counts().of(Fate.OVERWRITTEN) == 0) {
            streams.tell("Warning: the newest backup has no key that the cluster lacks. If it is from after your loss,"
                    + " name an older file.");
        }
        if (prefix.isEmpty()) {
            teamsRestore.afterKeys(result, dryRun);
        }
        if (dryRun) {
            confirmKeys(result);
        }
    }

    /** The job overwrites only the keys of this plan, so the plan stays current. */
    private void confirmKeys(RestoreJob.Result planned) {
        RestoreCounts counts = planned.counts();
        confirm(
                confirmation,
                "restore",
                () -> CommandPlan.of(true)
                        .andKeys("Keys to create", counts.of(Fate.CREATED), counts.firstKeys(Fate.CREATED))
                        .andKeys("Keys to overwrite", counts.of(Fate.OVERWRITTEN), counts.firstKeys(Fate.OVERWRITTEN)));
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
        JsonObject json =
                JsonObject.of("backup", BackupOutput.json(result.backup()), "dry_run", confirmation.isDryRun());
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
    }

    private String label(Fate fate) {
        boolean dryRun = confirmation.isDryRun();
        return switch (fate) {
            case CREATED -> dryRun ? "Keys to create" : "Created keys";
            case OVERWRITTEN -> dryRun ? "Keys to overwrite" : "Overwritten keys";
            case UNCHANGED -> "Already as in the backup";
            case KEPT -> dryRun ? "Keys to keep" : "Kept keys";
            case OUTDATED -> (dryRun ? "To keep" : "Kept") + ", with a low version";
            case CONFLICTING -> "Keys with another value";
            case REJECTED -> "Rejected by the cluster";
            case HELD -> "Left out: locked now";
            case EXPIRED -> "Left out: expired";
            case LOCKS -> "Left out: keys of locks";
            case SKIPPED -> "Left out: --skip, console";
        };
    }
}
