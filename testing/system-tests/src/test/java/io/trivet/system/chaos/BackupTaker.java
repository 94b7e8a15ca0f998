package io.trivet.system.chaos;

import io.trivet.api.TrivetException;
import io.trivet.backup.BackupException;
import io.trivet.backup.BackupJob;
import io.trivet.backup.BackupSource;
import io.trivet.backup.ProgressListener;
import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Takes backups as {@code trivet backup} does, and reads them again.
 *
 * @param file each backup replaces the previous one
 */
public record BackupTaker(Vertx vertx, Supplier<TrivetClientOptions> clientOptions, Path file, ProgressLog progress)
        implements ProgressListener {

    /** Returns empty if the faults have prevented the backup. */
    public Optional<List<BackupEntry>> take(String prefix) {
        BackupLocation location = BackupLocation.parse(file.toString(), Map.of());
        TrivetClient client = TrivetClient.create(vertx, clientOptions.get());
        try {
            new BackupJob(vertx, client, prefix, this).run(location, file.getParent(), 0);
        } catch (BackupException | TrivetException failure) {
            progress.log("A backup failed: %s", failure.getMessage());
            return Optional.empty();
        } finally {
            client.close();
        }
        List<BackupEntry> entries = new ArrayList<>();
        BackupSource.of(location, prefix).read(entries::add);
        return Optional.of(entries);
    }

    @Override
    public void update(String step, long done, long total, String unit) {
        // The steps of so many backups would hide the faults in the log.
    }

    @Override
    public void note(String message) {
        progress.log("Backup: %s", message);
    }
}
