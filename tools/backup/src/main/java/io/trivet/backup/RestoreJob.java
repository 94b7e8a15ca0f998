package io.trivet.backup;

import io.trivet.api.KeyPage;
import io.trivet.api.ListOptions;
import io.trivet.api.TrivetException;
import io.trivet.api.impl.Plurals;
import io.trivet.backup.BackupException.Kind;
import io.trivet.backup.RestoreCounts.Fate;
import io.trivet.backup.RestoreOptions.Existing;
import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.format.BackupHeader;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.client.TrivetClient;
import io.trivet.client.impl.CallerUsers;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes the keys of a backup into a cluster. It verifies the whole file first. A key that already has its value from
 * the backup counts as restored, so the same job can continue an interrupted one.
 */
public final class RestoreJob {
    private static final int PARALLEL_BATCHES = 4;
    private static final int BATCH_KEYS = 1_000;
    private static final int BATCH_BYTES = 512 << 10;
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);
    private static final String CONSOLE_PREFIX = "trivet-console/";
    private static final String CONFLICTS = "The cluster has %s with another value or an earlier expiry than in the"
            + " backup: %s. Choose --existing keep or --existing overwrite.";

    private final Vertx vertx;
    private final TrivetClient client;
    private final RestoreOptions options;
    private final ProgressListener progress;

    /** The places in the file of the keys that the plan overwrites. A key that changes later is not overwritten. */
    private final BitSet plannedOverwrites = new BitSet();

    private long selectedKeys;
    private Duration clusterClockLead = Duration.ZERO;

    /** The backup that a restore has used, what happened to its keys, and whether it found no keys before. */
    public record Result(StoredBackup backup, RestoreCounts counts, boolean wasEmpty) {}

    public RestoreJob(Vertx vertx, TrivetClient client, RestoreOptions options, ProgressListener progress) {
        this.vertx = vertx;
        this.client = client;
        this.options = options;
        this.progress = progress;
    }

    /**
     * Returns the counts even if the restore is not complete; see {@link #requireComplete}.
     *
     * @param confirm gets the plan of a restore that would overwrite keys, and throws to stop it
     * @throws BackupException if the restore fails
     * @throws TrivetException if the cluster is unreachable or refuses the user; no key has changed then
     */
    public Result run(BackupLocation location, Consumer<Result> confirm) {
        // An unreachable cluster must fail now, and not after a large file has been verified.
        JsonObject caller = client.admin().whoami().await();
        BackupSource source;
        StoredBackup backup;
        boolean empty;
        try {
            source = BackupSource.of(location, options.prefix());
            backup = verify(source);
            empty = isTargetEmpty(backup.contents().header().prefix());
            if (options.dryRun()) {
                requireAllowedPlan(caller, backup.contents().header());
                return new Result(backup, new Pass(true, empty).run(source), empty);
            }
            if (options.existing() != Existing.KEEP && !empty) {
                RestoreCounts planned = new Pass(true, false).run(source);
                requireNone(planned, Fate.CONFLICTING, Kind.CONFLICT, CONFLICTS);
                if (planned.of(Fate.OVERWRITTEN) > 0) {
                    progress.note("The backup is " + backup.path() + ", from "
                            + backup.contents().header().moment() + ".");
                    confirm.accept(new Result(backup, planned, false));
                }
            }
            raiseFencingNumbers(backup.contents().header());
        } catch (BackupException failure) {
            throw failure.followedBy("No key was changed.");
        }
        return new Result(backup, write(source, backup, empty), empty);
    }

    private RestoreCounts write(BackupSource source, StoredBackup backup, boolean empty) {
        Pass writing = new Pass(false, empty);
        try {
            RestoreCounts counts = writing.run(source);
            requireNone(counts, Fate.CONFLICTING, Kind.INCOMPLETE, "Clients have written %s meanwhile: %s.");
            return counts;
        } catch (BackupException | TrivetException failure) {
            // A folder could have a newer backup by then, with only the keys that are restored so far.
            throw new BackupException(
                    Kind.INCOMPLETE,
                    String.format(
                            Locale.ROOT,
                            "The restore is incomplete: it has stopped after %,d of %,d keys. %s"
                                    + " Once the cause is gone, run the command again with the file %s.",
                            writing.counts.total(),
                            selectedKeys,
                            failure.getMessage(),
                            backup.path()));
        }
    }

    /** @throws BackupException unless every key is, or would be, at least as new as in the backup */
    public static void requireComplete(Result result, boolean dryRun) {
        RestoreCounts counts = result.counts();
        Kind kind = dryRun ? Kind.CONFLICT : Kind.INCOMPLETE;
        String start = dryRun ? "The restore would be incomplete: " : "The restore is incomplete: ";
        requireNone(counts, Fate.CONFLICTING, kind, CONFLICTS);
        try {
            requireNone(
                    counts,
                    Fate.REJECTED,
                    kind,
                    start + "the cluster has rejected %s: %s. Remove the cause, or use --skip.");
            requireNone(counts, Fate.HELD, kind, start + "it leaves out %s with a lock: %s.");
            requireNone(
                    counts,
                    Fate.OUTDATED,
                    kind,
                    start + "it keeps %s with a version that is not newer than the backup's: %s. Such a key has lost"
                            + " writes, or was deleted and created again, so check each. --existing keep-newer"
                            + " overwrites them, except those that you name with --skip.");
        } catch (BackupException failure) {
            String rejection = counts.lastRejection().isEmpty() ? "" : " The last error was: " + counts.lastRejection();
            throw failure.followedBy("Name the file " + result.backup().path() + " when you try again." + rejection);
        }
    }

    /** @param message has places for the number of the keys and for their names */
    private static void requireNone(RestoreCounts counts, Fate fate, Kind kind, String message) {
        if (counts.of(fate) > 0) {
            throw new BackupException(
                    kind, message.formatted(Plurals.count(counts.of(fate), "key"), counts.someKeys(fate)));
        }
    }

    private StoredBackup verify(BackupSource source) {
        StoredBackup backup = source.verify(this::countIfSelected, progress);
        if (selectedKeys == 0 && !options.prefix().isEmpty()) {
            throw new BackupException(
                    Kind.NO_KEYS, backup.path() + " has no key that starts with '" + options.prefix() + "'.");
        }
        return backup;
    }

    /** The cluster checks this when a restore raises the fencing numbers, but a dry run must not raise them. */
    private static void requireAllowedPlan(JsonObject caller, BackupHeader header) {
        if (header.planVersion() > 0 && operators(caller).findAny().isPresent() && !isOperatorWithAllKeys(caller)) {
            throw new BackupException(
                    Kind.CLUSTER,
                    "This backup is from a linked site, so only an operator with all keys can restore it.");
        }
    }

    static boolean isOperatorWithAllKeys(JsonObject caller) {
        return operators(caller)
                .anyMatch(user -> user.getJsonArray("read").contains("")
                        && user.getJsonArray("write").contains(""));
    }

    private static Stream<JsonObject> operators(JsonObject caller) {
        return CallerUsers.of(caller).filter(user -> "operator".equals(user.getString("role")));
    }

    private void countIfSelected(BackupEntry entry) {
        if (entry.key().startsWith(options.prefix())) {
            selectedKeys++;
        }
    }

    /** Ignores the keys that no restore writes, such as those of an open console. */
    private boolean isTargetEmpty(String backupPrefix) {
        String prefix = backupPrefix.length() > options.prefix().length() ? backupPrefix : options.prefix();
        KeyPage page = client.list(
                        prefix,
                        new ListOptions()
                                .setValues(false)
                                .setLimit(BATCH_KEYS)
                                .setTimeout(RestoreBatch.REQUEST_TIMEOUT))
                .await();
        return page.next().isEmpty()
                && page.entries().stream()
                        .allMatch(entry -> exclusion(
                                        entry.key(),
                                        entry.contentType(),
                                        entry.expiresAt().isPresent(),
                                        options.skip())
                                .isPresent());
    }

    static Optional<Fate> exclusion(String key, String type, boolean expires, List<String> skip) {
        if (LockKeys.endsWithHolder(key, type, expires)) {
            return Optional.of(Fate.LOCKS);
        }
        return key.startsWith(CONSOLE_PREFIX) || skip.stream().anyMatch(key::startsWith)
                ? Optional.of(Fate.SKIPPED)
                : Optional.empty();
    }

    /** The cluster derives the new fencing numbers from its clock, so a late clock would make them too low. */
    private void raiseFencingNumbers(BackupHeader header) {
        Instant moment = header.moment();
        Instant clusterTime;
        try {
            clusterTime = Instant.parse(
                    client.admin().prepareRestore(header.planVersion()).await().getString("time"));
        } catch (TrivetException failure) {
            throw new BackupException(Kind.CLUSTER, "Cannot start the restore. " + failure.getMessage());
        }
        if (clusterTime.isBefore(moment.minus(CLOCK_TOLERANCE))) {
            throw new BackupException(
                    Kind.CLUSTER,
                    "The cluster's clock shows " + clusterTime + ", but the backup is from " + moment
                            + ". Fencing numbers could go back, so correct the clocks of the nodes.");
        }
        clusterClockLead = Duration.between(Instant.now(), clusterTime);
        progress.note("Raised the fencing numbers, as every restore does, so that no number is used twice.");
    }

    /** Reads the file once, and sends its keys in batches. Other threads wait for the batches. */
    private final class Pass {
        private final boolean dryRun;
        private final boolean targetEmpty;
        private final RestoreCounts counts = new RestoreCounts();
        private final ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_BATCHES);
        private final Queue<CompletableFuture<Void>> unfinished = new ArrayDeque<>();
        private Map<BackupEntry, Integer> batch = new LinkedHashMap<>();
        private long batchBytes;
        private int place;

        Pass(boolean dryRun, boolean targetEmpty) {
            this.dryRun = dryRun;
            this.targetEmpty = targetEmpty;
        }

        RestoreCounts run(BackupSource source) {
            try {
                awaitBatches(0);
                source.read(this::add);
                send();
                awaitBatches(0);
                return counts;
            } finally {
                threads.shutdownNow();
            }
        }

        private void add(BackupEntry entry) {
            place++;
            if (!entry.key().startsWith(options.prefix())) {
                return;
            }
            Optional<Fate> excluded = exclusion(entry.key(), entry.type(), entry.expiryMillis() != 0, options.skip());
            Optional<BackupEntry> unexpired = entry.unexpiredAt(Instant.now().plus(clusterClockLead));
            if (excluded.isPresent() || unexpired.isEmpty()) {
                counts.add(excluded.orElse(Fate.EXPIRED), entry.key());
                return;
            }
            BackupEntry shown = unexpired.get();
            if (shown.hasFurtherVersions()) {
                counts.addKeyWithFurtherVersions();
            }
            String type = LockKeys.withoutHolder(shown.type());
            // A waiting batch must not hold the further versions, because its limit does not count them.
            batch.put(new BackupEntry(shown.key(), shown.version(), shown.expiryMillis(), type, shown.value()), place);
            batchBytes += shown.key().length() + shown.type().length() + shown.value().length;
            if (batch.size() == BATCH_KEYS || batchBytes >= BATCH_BYTES) {
                send();
                // The second half waits in the executor, so that no thread idles behind one slow batch.
                awaitBatches(2 * PARALLEL_BATCHES);
            }
        }

        private void send() {
            Map<BackupEntry, Integer> places = batch;
            List<BackupEntry> entries = List.copyOf(places.keySet());
            RestoreBatch sender = new RestoreBatch(
                    vertx, client, options.existing(), entry -> planOverwrite(places.get(entry)), dryRun, counts);
            unfinished.add(CompletableFuture.runAsync(() -> sender.run(entries, targetEmpty), threads));
            batch = new LinkedHashMap<>();
            batchBytes = 0;
        }

        /** Returns whether the plan overwrites this key. Only a pass without writes can add it to the plan. */
        private boolean planOverwrite(int placeOfKey) {
            synchronized (plannedOverwrites) {
                if (dryRun) {
                    plannedOverwrites.set(placeOfKey);
                }
                return plannedOverwrites.get(placeOfKey);
            }
        }

        private void awaitBatches(int mayRemain) {
            try {
                while (unfinished.size() > mayRemain) {
                    unfinished.remove().join();
                }
            } catch (CompletionException failed) {
                throw failed.getCause() instanceof TrivetException cause ? cause : failed;
            }
            progress.update(dryRun ? "Comparing" : "Restoring", counts.total(), selectedKeys, "keys");
        }
    }
}
