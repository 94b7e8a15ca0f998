package io.trivet.system.chaos;

import io.trivet.api.TrivetException;
import io.trivet.backup.BackupException;
import io.trivet.backup.BackupJob;
import io.trivet.backup.BackupSource;
import io.trivet.backup.ProgressListener;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.system.check.BankLedger;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.RepeatedCalls;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Takes one backup after another, as {@code trivet backup} does, and checks the sum of the accounts in each file. */
final class BankBackups implements ProgressListener, AutoCloseable {
    private final Vertx vertx;
    private final Supplier<TrivetClientOptions> clientOptions;
    private final ProgressLog progress;
    private final Path file;
    private final Duration pause;
    private final BackupLocation location;
    private final AtomicInteger checked = new AtomicInteger();
    private RepeatedCalls calls;

    /** @param file each backup replaces the previous one, so a wrong backup remains for inspection */
    BankBackups(
            Vertx vertx, Supplier<TrivetClientOptions> clientOptions, Path file, LoadPace pace, ProgressLog progress) {
        this.vertx = vertx;
        this.clientOptions = clientOptions;
        this.file = file;
        this.pause = Duration.ofMillis(pace.backupPauseMillis());
        this.location = BackupLocation.parse(file.toString(), Map.of());
        this.progress = progress;
    }

    void start() throws IOException {
        Files.createDirectories(file.getParent());
        calls = new RepeatedCalls("bank-backups", pause, this::saveAndCheck);
    }

    private void saveAndCheck() {
        if (save()) {
            BankLedger.checkSum("The backup " + file.toAbsolutePath(), balances());
            checked.incrementAndGet();
        }
    }

    /** Returns false if the faults prevented the backup. */
    private boolean save() {
        TrivetClient client = TrivetClient.create(vertx, clientOptions.get());
        try {
            new BackupJob(vertx, client, "", this).run(location, file.getParent(), 0);
            return true;
        } catch (BackupException | TrivetException failure) {
            progress.log("A backup failed: %s", failure.getMessage());
            return false;
        } finally {
            client.close();
        }
    }

    private Map<String, Long> balances() {
        Map<String, Long> balances = new HashMap<>();
        BackupSource.of(location, "").read(entry -> {
            if (entry.key().startsWith(BankLedger.ACCOUNT_PREFIX)) {
                balances.put(entry.key(), Long.valueOf(new String(entry.value(), StandardCharsets.UTF_8)));
            }
        });
        return balances;
    }

    /** Fails if a backup was wrong. */
    void check() {
        calls.check();
    }

    int checked() {
        return checked.get();
    }

    /** Waits for the current backup and its check. */
    void stop() {
        calls.stop(Duration.ofMinutes(2));
    }

    @Override
    public void update(String step, long done, long total, String unit) {
        // The steps of so many backups would hide the faults in the log.
    }

    @Override
    public void note(String message) {
        progress.log("Backup: %s", message);
    }

    @Override
    public void close() {
        Optional.ofNullable(calls).ifPresent(RepeatedCalls::close);
    }
}
