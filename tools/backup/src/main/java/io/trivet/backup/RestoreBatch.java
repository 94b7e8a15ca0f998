package io.trivet.backup;

import io.trivet.api.KeyValue;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.backup.RestoreCounts.Fate;
import io.trivet.backup.RestoreOptions.Existing;
import io.trivet.backup.format.BackupEntry;
import io.trivet.client.Batch;
import io.trivet.client.TrivetClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Restores some keys. After any failure it reads the key again, and so it also resolves an unknown outcome. A key is
 * created only if it is absent, so a value that a client writes meanwhile is replaced only with "overwrite".
 */
final class RestoreBatch {
    /** The cluster remembers an idempotency key for 30 s. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(1);
    private static final long PAUSE_MILLIS = 200;

    /** Bounds the memory, because the values in the cluster can be much larger than those in the backup. */
    private static final int KEYS_PER_READ = 64;

    private static final Set<Integer> TEMPORARY_CLIENT_ERRORS = Set.of(408, 412, 429);
    private static final Set<Integer> ERRORS_OF_A_KEY = Set.of(400, 409, 413, 421);

    /** One key causes these errors for its whole batch. Halving the batch finds that key. */
    private static final Set<Integer> ERRORS_OF_A_BATCH = Set.of(400, 413);

    private final Vertx vertx;
    private final TrivetClient client;
    private final Existing existing;
    private final Predicate<BackupEntry> mayOverwrite;
    private final boolean dryRun;
    private final RestoreCounts counts;
    private List<BackupEntry> failed;
    private long progressAt;

    private record Write(BackupEntry entry, Fate fate, WriteOptions condition) {
        static Write create(BackupEntry entry) {
            return new Write(entry, Fate.CREATED, new WriteOptions().setIfAbsent());
        }
    }

    RestoreBatch(
            Vertx vertx,
            TrivetClient client,
            Existing existing,
            Predicate<BackupEntry> mayOverwrite,
            boolean dryRun,
            RestoreCounts counts) {
        this.mayOverwrite = mayOverwrite;
        this.vertx = vertx;
        this.client = client;
        this.existing = existing;
        this.dryRun = dryRun;
        this.counts = counts;
    }

    static boolean isTemporary(TrivetException failure) {
        return failure.status() / 100 != 4 && !failure.type().equals("disk-full")
                || TEMPORARY_CLIENT_ERRORS.contains(failure.status())
                || failure.type().startsWith("idempotency-key-");
    }

    /** @param probablyAbsent whether to write without reading first */
    void run(List<BackupEntry> entries, boolean probablyAbsent) {
        progressAt = System.nanoTime();
        failed = new ArrayList<>();
        write(probablyAbsent ? entries.stream().map(Write::create).toList() : compare(entries));
        while (!failed.isEmpty()) {
            vertx.timer(PAUSE_MILLIS).await();
            List<BackupEntry> again = failed;
            failed = new ArrayList<>();
            write(compare(again));
        }
    }

    private List<Write> compare(List<BackupEntry> entries) {
        List<Write> writes = new ArrayList<>();
        for (int first = 0; first < entries.size(); first += KEYS_PER_READ) {
            List<BackupEntry> some = entries.subList(first, Math.min(first + KEYS_PER_READ, entries.size()));
            Batch batch = client.batch();
            List<Future<Optional<KeyValue>>> reads =
                    some.stream().map(entry -> batch.get(entry.key())).toList();
            Map<Integer, TrivetException> failures =
                    batch.execute(REQUEST_TIMEOUT).await();
            for (int i = 0; i < some.size(); i++) {
                BackupEntry entry = some.get(i);
                if (failures.containsKey(i)) {
                    retryLater(entry, failures.get(i));
                    continue;
                }
                Optional<KeyValue> found = reads.get(i).result();
                Fate fate = fateOf(entry, found);
                if (fate == Fate.CREATED) {
                    writes.add(Write.create(entry));
                } else if (fate == Fate.OVERWRITTEN) {
                    writes.add(new Write(entry, fate, conditionToOverwrite(found.orElseThrow())));
                } else {
                    finish(entry, fate);
                }
            }
        }
        return writes;
    }

    private WriteOptions conditionToOverwrite(KeyValue current) {
        return existing == Existing.KEEP_NEWER
                ? new WriteOptions().setIfMatch(current.etag())
                : LockKeys.whileFree(current);
    }

    private Fate fateOf(BackupEntry entry, Optional<KeyValue> found) {
        if (found.isEmpty()) {
            return Fate.CREATED;
        }
        KeyValue current = found.get();
        Instant savedEnd = Objects.requireNonNullElse(entry.expiresAt(), Instant.MAX);
        Instant currentEnd = current.expiresAt().orElse(Instant.MAX);
        // A renewal loses nothing, but a key that expires sooner is not as in the backup.
        boolean same = entry.type().equals(LockKeys.withoutHolder(current.contentType()))
                && Arrays.equals(entry.value(), current.value())
                && (existing == Existing.OVERWRITE ? currentEnd.equals(savedEnd) : !currentEnd.isBefore(savedEnd));
        if (same) {
            return Fate.UNCHANGED;
        }
        boolean newer = current.version() > entry.version();
        return switch (existing) {
            case FAIL -> Fate.CONFLICTING;
            case KEEP -> newer ? Fate.KEPT : Fate.OUTDATED;
            case KEEP_NEWER -> newer ? Fate.KEPT : overwriteIfAllowed(entry, current);
            case OVERWRITE -> overwriteIfAllowed(entry, current);
        };
    }

    private Fate overwriteIfAllowed(BackupEntry entry, KeyValue current) {
        if (LockKeys.isHeld(current)) {
            return Fate.HELD;
        }
        return mayOverwrite.test(entry) ? Fate.OVERWRITTEN : Fate.CONFLICTING;
    }

    private void write(List<Write> writes) {
        Map<Integer, TrivetException> failures = dryRun || writes.isEmpty() ? Map.of() : send(writes);
        List<Write> suspects = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            TrivetException failure = failures.get(i);
            if (failure == null) {
                finish(write.entry(), write.fate());
            } else if (isTemporary(failure) || !ERRORS_OF_A_KEY.contains(failure.status())) {
                retryLater(write.entry(), failure);
            } else if (writes.size() > 1 && ERRORS_OF_A_BATCH.contains(failure.status())) {
                suspects.add(write);
            } else {
                counts.noteRejection(failure.getMessage());
                finish(write.entry(), Fate.REJECTED);
            }
        }
        if (!suspects.isEmpty()) {
            write(suspects.subList(0, suspects.size() / 2));
            write(suspects.subList(suspects.size() / 2, suspects.size()));
        }
    }

    private Map<Integer, TrivetException> send(List<Write> writes) {
        Batch batch = client.batch();
        for (Write write : writes) {
            BackupEntry entry = write.entry();
            WriteOptions options = write.condition().setContentType(entry.type());
            batch.restore(entry.key(), Buffer.buffer(entry.value()), entry.version(), entry.expiresAt(), options);
        }
        return batch.execute(REQUEST_TIMEOUT).await();
    }

    private void finish(BackupEntry entry, Fate fate) {
        counts.add(fate, entry.key());
        progressAt = System.nanoTime();
    }

    private void retryLater(BackupEntry entry, TrivetException failure) {
        if (!isTemporary(failure) || System.nanoTime() - progressAt > GIVE_UP_AFTER.toNanos()) {
            throw failure;
        }
        failed.add(entry);
    }
}
