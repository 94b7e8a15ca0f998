package io.trivet.cli.admin;

import io.trivet.api.TrivetException;
import io.trivet.backup.BackupJob;
import io.trivet.backup.StoredBackup;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.teams.Teams;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Saves a backup. Its subcommands read a backup without a cluster. */
@Command(
        name = "backup",
        description = {
            "Saves all keys as they are at one moment, while the cluster serves.",
            "Without --prefix, it also saves the users, quotas and history rules.",
            "The file appears under its name only when it is complete. For S3, set AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY, and if needed AWS_REGION, AWS_ENDPOINT_URL and AWS_SESSION_TOKEN."
        },
        customSynopsis = {"trivet backup --to TARGET [OPTIONS]", "       trivet backup verify|inspect SOURCE"},
        commandListHeading = "%nCommands:%n",
        subcommands = {BackupFileCommand.Verify.class, BackupFileCommand.Inspect.class},
        footer = {
            "  trivet backup --to /var/backups/trivet/ --keep 14",
            "  trivet backup --to s3://backups/trivet/ --keep 14",
            "  trivet backup --to shop.backup --prefix shop/"
        })
public final class BackupCommand extends ClientCommand {
    private static final int TEAMS_ATTEMPTS = 3;

    private static final long ABORT_SECONDS = 10;

    // Picocli would demand a required option also for the subcommands.
    @Option(
            names = "--to",
            paramLabel = "TARGET",
            description = "A file, a directory, or s3://BUCKET/PATH. If the target is a directory or ends with a"
                    + " slash, the file gets a name with the time.")
    private String to;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Saves only the keys that start with this text.")
    private String prefix = "";

    @Option(
            names = "--keep",
            paramLabel = "N",
            description =
                    "Afterwards deletes all but the newest N backups of this cluster and prefix in the directory.")
    private Integer keep;

    @Option(
            names = "--temp-dir",
            paramLabel = "DIR",
            description = "Needs room for an uncompressed copy. Default: the target's directory, or TMPDIR for S3.")
    private Path temporaryDirectory;

    @Option(names = "--users", description = "Also saves the hashes of the users' tokens. This needs an operator.")
    private boolean users;

    @Override
    protected int run() {
        if (to == null) {
            throw CliFailure.usage("Say where to save the backup, as in --to backups/. See 'trivet backup --help'.");
        }
        BackupLocation target = BackupLocation.parse(to, System.getenv());
        if (keep != null && keep < 1) {
            throw CliFailure.usage("--keep must be at least 1.");
        }
        if (keep != null && !target.isFolder()) {
            throw CliFailure.usage("--keep needs a directory as the target. End --to with a slash.");
        }
        Path temporary = temporaryDirectory != null
                ? temporaryDirectory
                : target.folder().directory().orElseGet(BackupCommand::systemTemporaryDirectory);
        StoredBackup stored = BackupOutput.run(streams, progress -> {
            BackupJob job = new BackupJob(vertx, client, prefix, progress);
            if (users) {
                job.includeUsers();
            }
            if (prefix.isEmpty()) {
                job.includeTeams(this::readTeams);
            }
            Runtime.getRuntime().addShutdownHook(new Thread(() -> abortBriefly(job)));
            return job.run(target, temporary, keep == null ? 0 : keep);
        });
        BackupOutput.describe(stored, shared.json(), streams);
        return 0;
    }

    private static Path systemTemporaryDirectory() {
        String variable = System.getenv().getOrDefault("TMPDIR", "");
        return Path.of(variable.isEmpty() ? System.getProperty("java.io.tmpdir") : variable);
    }

    /** A complete copy of the keys is worth saving, even if the teams cannot be read. */
    private Optional<JsonObject> readTeams() {
        for (int attempt = 1; ; attempt++) {
            try {
                return Optional.of(Teams.read(client.admin()).toJson());
            } catch (TrivetException failure) {
                if (attempt == TEAMS_ATTEMPTS) {
                    streams.tell("The backup will lack the users, quotas and history rules. " + failure.getMessage());
                    return Optional.empty();
                }
            }
        }
    }

    /** A silent S3 server must not keep the command from ending. Java does not wait for the inner thread. */
    private void abortBriefly(BackupJob job) {
        CompletableFuture.runAsync(() -> abort(job))
                .completeOnTimeout(null, ABORT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private void abort(BackupJob job) {
        try {
            job.abort();
        } catch (IOException failure) {
            streams.tell("Cannot delete the unfinished backup: " + failure.getMessage() + ".");
        }
    }
}
