package io.trivet.worker;

import io.trivet.memory.PostgresSizes;
import io.trivet.postgres.OwnPostgres;
import io.trivet.postgres.PostgresBinaries;
import io.trivet.postgres.PostgresException;
import io.trivet.server.ServerStartup;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.telemetry.Metrics;
import io.trivet.worker.disk.Ballast;
import io.trivet.worker.role.WorkerExit;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the worker's own PostgreSQL, copies its log, and restarts it after a crash. It never blocks an event loop. */
final class PostgresSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresSupervisor.class);
    private static final long POLL_MILLIS = 500;
    private static final long MAX_PAUSE_SECONDS = 60;
    private static final long RECENT_MINUTES = 10;
    private static final int MAX_CRASHES_ON_BAD_DATA = 3;
    private static final long SPARE_BYTES = 256 << 20;
    private static final String DAMAGED_SUFFIX = "-damaged";

    private final Context context = Vertx.currentContext();
    private final Path dataDir;
    private final WorkerExit exit;
    private final Consumer<StoreException> onDamage;
    private final Optional<Ballast> ballast;
    private final Optional<Long> memory;
    private final Map<String, String> settings;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "trivet-postgres"));
    private final AtomicInteger recentCrashes = new AtomicInteger();
    private volatile Optional<String> problem = Optional.empty();
    private volatile boolean keepsDamagedDatabase;
    private Optional<OwnPostgres> postgres = Optional.empty();
    private PostgresBinaries binaries;
    private long binariesModifiedAt;
    private Optional<String> crashOnBadData = Optional.empty();
    private int recentCrashesOnBadData;

    PostgresSupervisor(
            Path dataDir, WorkerSettings worker, Metrics metrics, WorkerExit exit, Consumer<StoreException> onDamage) {
        this.dataDir = dataDir;
        this.exit = exit;
        this.onDamage = onDamage;
        this.ballast = worker.store().database().allowDataLoss() ? Optional.empty() : Optional.of(new Ballast(dataDir));
        this.memory = worker.memory().total();
        this.settings = Map.of(
                "max_connections",
                Integer.toString(PostgresSizes.maxConnections(worker.lanes())),
                "fsync",
                worker.store().database().allowDataLoss() ? "off" : "on");
        metrics.gauge(
                "postgres.recent.crashes",
                "Crashes and failed restarts of the worker's own PostgreSQL in the last 10 minutes",
                recentCrashes::get);
    }

    /** Blocks, and fails unless the directory is usable, and a PostgreSQL that fits it is installed. */
    void check() {
        ServerStartup.requireWritable("DATA_DIR", dataDir);
        if (Files.isRegularFile(dataDir)) {
            throw new InvalidSettingsException(List.of("DATA_DIR=" + dataDir + " is a file. Name a directory."));
        }
        try {
            OwnPostgres.binaries(dataDir);
        } catch (PostgresException unusable) {
            throw new InvalidSettingsException(List.of(unusable.getMessage()));
        }
    }

    /** The first start is not repeated, so that the command that starts the node shows its failure. */
    Future<Void> start() {
        Runnable first = () -> {
            postgres = Optional.of(OwnPostgres.lock(dataDir));
            ballast.ifPresent(Ballast::releaseForStart);
            startServer();
        };
        return Future.fromCompletionStage(CompletableFuture.runAsync(first, thread), context)
                .recover(wrapped -> Future.failedFuture(Objects.requireNonNullElse(wrapped.getCause(), wrapped)));
    }

    Future<Void> stop() {
        return finishWith(OwnPostgres::close);
    }

    /** Returns the id of the database's cluster. The new database needs the old one's space, and a reserve. */
    Future<Optional<String>> checkRefill() {
        return context.executeBlocking(() -> {
            if (!OwnPostgres.oldDatabases(dataDir).isEmpty()) {
                throw new IllegalStateException("an earlier database is still set aside in " + dataDir);
            }
            long needed = postgres.orElseThrow().bytesOnDisk() * 3 / 2 + SPARE_BYTES;
            if (dataDir.toFile().getUsableSpace() < needed) {
                throw new IllegalStateException("a second database needs " + (needed >> 20) + " MiB of free space");
            }
            return postgres.orElseThrow().clusterId();
        });
    }

    /** The directory stays locked until the process ends. */
    Future<Void> setAside() {
        return finishWith(own -> LOG.warn("Kept the damaged database in {}.", own.setAside(DAMAGED_SUFFIX)));
    }

    boolean keepsDamagedDatabase() {
        return keepsDamagedDatabase;
    }

    /** Interrupts a start, because a recovery may take minutes. */
    private Future<Void> finishWith(Consumer<OwnPostgres> lastStep) {
        thread.shutdownNow();
        return context.executeBlocking(
                () -> {
                    thread.awaitTermination(1, TimeUnit.MINUTES);
                    postgres.ifPresent(lastStep);
                    return null;
                },
                false);
    }

    /** Lets {@code trivet refill} recognize the cluster even if the database is damaged. */
    void noteClusterId(UUID id) {
        context.executeBlocking(Executors.callable(() -> postgres.orElseThrow().noteClusterId(id.toString())))
                .onFailure(cause -> LOG.warn("Cannot note the cluster for 'trivet refill': {}", cause.getMessage()));
    }

    /** Says why the server is not running. Any thread may call this. */
    Optional<String> problem() {
        return problem;
    }

    private void startServer() {
        Map<String, String> sized = new HashMap<>(settings);
        long freeDisk = dataDir.toFile().getUsableSpace();
        sized.put("max_wal_size", PostgresSizes.maxWalSize(0, freeDisk));
        // With equal pauses, servers that start together would always vacuum together, and so slow every quorum.
        sized.put("autovacuum_naptime", ThreadLocalRandom.current().nextInt(50, 70) + "s");
        memory.ifPresent(bytes -> sized.putAll(PostgresSizes.settings(bytes, freeDisk)));
        binaries = postgres.orElseThrow().start(sized);
        binariesModifiedAt = binaries.modifiedAt();
        problem = Optional.empty();
        LOG.info("Started PostgreSQL {} in {}, with the programs in {}", binaries.version(), dataDir, binaries.home());
        schedule(POLL_MILLIS, this::watch);
    }

    private void watch() {
        keepsDamagedDatabase =
                OwnPostgres.oldDatabases(dataDir).stream().anyMatch(name -> name.endsWith(DAMAGED_SUFFIX));
        boolean running = true;
        try {
            running = postgres.orElseThrow().isRunning();
            postgres.orElseThrow().takeLog().stream().distinct().forEach(this::onLogLine);
        } catch (PostgresException failure) {
            // The server may be healthy, for example if this process has too many open files.
            LOG.warn("Cannot watch PostgreSQL: {}", failure.getMessage());
        }
        if (binaries.modifiedAt() != binariesModifiedAt) {
            binariesModifiedAt = binaries.modifiedAt();
            // All machines may get an update at the same time, so an automatic restart could stop the cluster.
            LOG.warn(
                    "The programs in {} were replaced or removed, but PostgreSQL still runs the old ones."
                            + " Run 'trivet server --check', and restart the nodes one at a time.",
                    binaries.home());
        }
        if (running) {
            schedule(POLL_MILLIS, this::watch);
        } else {
            crashOnBadData.ifPresent(this::failIfRepeated);
            restartLater("PostgreSQL has crashed.");
        }
    }

    private void onLogLine(String line) {
        // Each access to a bad page logs the SQL of our functions as its context.
        if (!line.startsWith("CONTEXT:") && !line.startsWith("\t")) {
            LOG.info("PostgreSQL: {}", line);
        }
        if (PostgresException.isCrashOnBadData(line)) {
            crashOnBadData = Optional.of(line);
        }
    }

    private void failIfRepeated(String crash) {
        crashOnBadData = Optional.empty();
        thread.schedule(() -> recentCrashesOnBadData--, RECENT_MINUTES, TimeUnit.MINUTES);
        if (++recentCrashesOnBadData >= MAX_CRASHES_ON_BAD_DATA) {
            throw new PostgresException("PostgreSQL keeps crashing: " + crash);
        }
    }

    private void restartLater(String reason) {
        int crashes = recentCrashes.incrementAndGet();
        thread.schedule(recentCrashes::decrementAndGet, RECENT_MINUTES, TimeUnit.MINUTES);
        long pauseSeconds = (long) Math.min(MAX_PAUSE_SECONDS, Math.pow(2, crashes - 1));
        String plan = "The worker restarts PostgreSQL after %d s (failures in the last %d minutes: %d)"
                .formatted(pauseSeconds, RECENT_MINUTES, crashes);
        problem = Optional.of(reason.replaceFirst("(?s) Output:.*", "") + " " + plan);
        LOG.error("{} {}.", reason, plan);
        schedule(TimeUnit.SECONDS.toMillis(pauseSeconds), this::startServer);
    }

    /** Returns true if PostgreSQL can never start again. */
    boolean reportIfDamaged(Throwable cause) {
        boolean isDamage = cause instanceof PostgresException failure && failure.isDamage();
        if (isDamage) {
            context.runOnContext(turn -> onDamage.accept(StoreException.damaged(cause.getMessage())));
        }
        return isDamage;
    }

    private void schedule(long millis, Runnable step) {
        Runnable guarded = () -> {
            try {
                if (postgres.orElseThrow().hasLostDatabase()) {
                    exit.databaseVanished(dataDir);
                } else {
                    ballast.ifPresent(Ballast::adjust);
                    step.run();
                }
            } catch (RuntimeException failure) {
                if (!reportIfDamaged(failure)) {
                    restartLater(WorkerExit.messageOf(failure));
                }
            }
        };
        thread.schedule(guarded, millis, TimeUnit.MILLISECONDS);
    }
}
