package io.trivet.backup;

import io.trivet.api.NotDoneException;
import io.trivet.api.TrivetException;
import io.trivet.backup.BackupException.Kind;
import io.trivet.backup.format.BackupContents;
import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.format.BackupHeader;
import io.trivet.backup.format.BackupWriter;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.backup.storage.PendingFile;
import io.trivet.client.BackupDownload;
import io.trivet.client.TrivetClient;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Saves one moment of a cluster. It first receives everything, because a key can change until the stream ends. */
public final class BackupJob {
    private static final int ATTEMPTS = 5;

    /** A node gives up only after a minute of retries. A second node shows whether the first was merely cut off. */
    private static final int NODES_THAT_MAY_GIVE_UP = 2;

    private static final long PAUSE_MILLIS = 1_000;

    private final Vertx vertx;
    private final TrivetClient client;
    private final String prefix;
    private final ProgressListener progress;
    private volatile PendingFile pending;
    private boolean committing;
    private Optional<JsonObject> users = Optional.empty();
    private Supplier<Optional<JsonObject>> teams = Optional::empty;

    public BackupJob(Vertx vertx, TrivetClient client, String prefix, ProgressListener progress) {
        this.vertx = vertx;
        this.client = client;
        this.prefix = prefix;
        this.progress = progress;
    }

    /**
     * @param keep how many backups of this cluster and prefix stay in the target's folder, or 0 for all
     * @throws BackupException if the backup fails
     * @throws TrivetException if the cluster is unreachable or refuses the user
     */
    public StoredBackup run(BackupLocation target, Path temporaryDirectory, int keep) {
        client.admin().whoami().await();
        StoredBackup stored;
        try {
            stored = save(target, temporaryDirectory);
        } catch (BackupException failure) {
            throw failure.followedBy(
                    committing
                            ? "The backup may have been saved all the same. Check it with 'trivet backup verify'."
                            : "No backup was saved, and earlier backups are unchanged.");
        }
        if (prefix.isEmpty()) {
            report();
        }
        if (keep > 0) {
            deleteOlderBackups(target, stored.contents().header(), keep);
        }
        return stored;
    }

    /** Reads the users of the cluster, so that {@link #run} saves them too. */
    public void includeUsers() {
        if (!RestoreJob.isOperatorWithAllKeys(client.admin().whoami().await())) {
            throw new BackupException(
                    Kind.CLUSTER, "Only an operator with all keys can use --users. No backup was saved.");
        }
        users = Optional.of(client.admin().users().await().getJsonObject("cluster"));
    }

    /** The job calls the reader after it has received the keys, because only that part outlasts a failover. */
    public void includeTeams(Supplier<Optional<JsonObject>> reader) {
        teams = reader;
    }

    /** Discards the unfinished file. A shutdown hook can call this method while the job runs. */
    public void abort() throws IOException {
        PendingFile file = pending;
        if (file != null) {
            file.close();
        }
    }

    private StoredBackup save(BackupLocation target, Path temporaryDirectory) {
        try {
            // A wrong target must fail now, and not after the whole cluster has been copied.
            target.folder()
                    .create(target.fileFor(Instant.now(), prefix).name(), 0)
                    .close();
        } catch (IOException failure) {
            throw BackupException.ofStorage("Cannot write to " + target, failure);
        }
        try (FrameSpool spool = new FrameSpool(temporaryDirectory)) {
            BackupHeader header = receive(spool).with(users, teams.get());
            return write(spool, header, target.fileFor(header.moment(), prefix));
        } catch (IOException failure) {
            throw BackupException.ofStorage("Cannot write a temporary file in " + temporaryDirectory, failure)
                    .followedBy("You can choose another directory with --temp-dir.");
        }
    }

    private BackupHeader receive(FrameSpool spool) throws IOException {
        int givenUp = 0;
        for (int attempt = 1; ; attempt++) {
            try (BackupDownload download = client.admin().backup(prefix).await()) {
                return new FrameReceiver(download, spool, progress).receive(prefix);
            } catch (NotDoneException failure) {
                if (!RestoreBatch.isTemporary(failure)) {
                    throw failure;
                }
                String reason = failure.getMessage().replaceFirst("^Not done: ", "");
                if (failure.type().equals(FrameReceiver.GIVEN_UP)) {
                    givenUp++;
                }
                if (attempt == ATTEMPTS || givenUp == NODES_THAT_MAY_GIVE_UP) {
                    throw new BackupException(Kind.CLUSTER, "The cluster could not serve the backup. " + reason);
                }
                progress.note("Starting again, at another node if possible. " + reason);
            }
            spool.clear();
            vertx.timer(attempt * PAUSE_MILLIS).await();
        }
    }

    private StoredBackup write(FrameSpool spool, BackupHeader header, BackupLocation file) {
        try (PendingFile out = file.folder().create(file.name(), spool.size())) {
            pending = out;
            BackupWriter writer = new BackupWriter(out, header);
            spool.resolve(
                    entry -> {
                        Optional<BackupEntry> unexpired = entry.unexpiredAt(header.moment());
                        if (unexpired.isPresent()) {
                            writer.write(unexpired.get());
                        }
                    },
                    done -> progress.update("Writing", done, spool.partitionCount(), "partitions"));
            BackupContents contents = writer.finish();
            committing = true;
            return new StoredBackup(file.toString(), out.commit(), contents);
        } catch (IOException failure) {
            throw BackupException.ofStorage("Cannot write " + file, failure);
        }
    }

    private void report() {
        try {
            client.admin().reportBackup().await();
        } catch (TrivetException failure) {
            progress.note("The backup is saved, but the cluster's metrics may not show it. " + failure.getMessage());
        }
    }

    private void deleteOlderBackups(BackupLocation target, BackupHeader header, int keep) {
        BackupLocation file = target.fileFor(header.moment(), prefix);
        try {
            file.deleteOlderBackups(header, keep, progress::note);
        } catch (IOException failure) {
            throw BackupException.ofStorage("Saved " + file + ", but cannot delete older backups", failure);
        }
    }
}
