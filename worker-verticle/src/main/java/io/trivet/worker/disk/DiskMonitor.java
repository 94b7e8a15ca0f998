package io.trivet.worker.disk;

import io.trivet.core.topology.DiskLevel;
import io.trivet.telemetry.Metrics;
import io.trivet.worker.store.connection.StoreContext;
import io.vertx.core.Future;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Measures PostgreSQL's disk, and reports each new {@link DiskLevel}. It runs on the main event loop. A scrape of the
 * metrics never touches the disk, because a failing disk can block its caller.
 */
public final class DiskMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);
    private static final long MIN_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 1_000;
    private static final long FASTEST_BYTES_PER_MILLI = 1 << 20;
    private static final long MIN_VACUUM_REST_MILLIS = 2_000;
    private static final int VACUUM_REST_FACTOR = 9;

    private final StoreContext context;
    private final Settings settings;
    private final SpaceQueries queries;
    private final Consumer<DiskLevel> listener;
    private final Map<String, String> lastReasons = new HashMap<>();
    private volatile Optional<Volume> volume = Optional.empty();
    private volatile DiskLevel level = DiskLevel.OK;
    private SpaceQueries.Usage usage = SpaceQueries.Usage.UNKNOWN;

    /** The reusable space counts as used up when the server has written this much WAL. */
    private long reusableUntil;

    private long nextVacuumAt = Long.MIN_VALUE;

    private OptionalLong room = OptionalLong.empty();
    private boolean stopped;

    /**
     * SQL cannot tell the free space, so the operator gives a directory, a size, or both.
     *
     * @param directory any directory on the disk
     * @param allowedBytes the limit for the database and the WAL together
     * @param ownWal the WAL's directory with {@code DATA_DIR}, where SQL may not list it
     */
    public record Settings(Optional<Path> directory, Optional<Long> allowedBytes, Optional<Path> ownWal) {
        public boolean isMeasurable() {
            return directory.isPresent() || allowedBytes.isPresent();
        }
    }

    private record Volume(long free, long size, long wal) {}

    public DiskMonitor(StoreContext context, Settings settings, Consumer<DiskLevel> listener) {
        this.context = context;
        this.settings = settings;
        this.queries = new SpaceQueries(context, settings.allowedBytes.isPresent());
        this.listener = listener;
    }

    public void start(Metrics metrics) {
        metrics.gauge("disk.free.bytes", "Free space on PostgreSQL's disk", () -> reading(Volume::free));
        metrics.gauge("disk.size.bytes", "Size of PostgreSQL's disk", () -> reading(Volume::size));
        metrics.gauge(
                "disk.level", "0 if the disk has room, 1 if low, 2 if full, 3 if exhausted", () -> level.ordinal());
        measurePeriodically();
    }

    private double reading(ToDoubleFunction<Volume> field) {
        return volume.map(field::applyAsDouble).orElse(Double.NaN);
    }

    /** Returns the bytes that new files may take before the disk is full, or empty before the first measurement. */
    public OptionalLong room() {
        return room;
    }

    public void stop() {
        stopped = true;
        queries.disconnect();
    }

    /** While PostgreSQL is down, its last usage counts. */
    private void measurePeriodically() {
        if (stopped) {
            return;
        }
        Future<SpaceQueries.Usage> asked = queries.usage()
                .onSuccess(found -> usage = found)
                .onFailure(cause -> warn("Cannot ask PostgreSQL for its size, retrying", cause));
        asked.transform(any -> context.vertx().executeBlocking(this::measureVolume, false))
                .map(this::onMeasured)
                .onFailure(cause -> {
                    volume = Optional.empty();
                    warn("Cannot measure POSTGRES_DISK, so nothing keeps the disk from filling", cause);
                })
                .onComplete(space -> context.scheduler()
                        .schedule(
                                space.succeeded() && asked.succeeded() ? pauseMillis(space.result()) : MAX_PAUSE_MILLIS,
                                this::measurePeriodically));
    }

    private static long pauseMillis(DiskSpace space) {
        long millisUntilFull = space.bytesUntil(DiskLevel.FULL) / FASTEST_BYTES_PER_MILLI;
        return Math.clamp(millisUntilFull, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
    }

    /** Returns the real disk or the allowed size, whichever has less free space. */
    private Volume measureVolume() throws IOException {
        long allowed = settings.allowedBytes.orElse(Long.MAX_VALUE);
        long wal = settings.ownWal
                .map(path -> path.toFile().listFiles())
                .map(files -> Stream.of(files).mapToLong(File::length).sum())
                .orElse(usage.wal());
        Volume quota = new Volume(Math.max(0, allowed - usage.database() - wal), allowed, wal);
        if (settings.directory.isEmpty()) {
            return quota;
        }
        // Unlike this API, Files.getFileStore must find the mount point, which can fail in a container.
        File directory = settings.directory.get().toFile();
        Volume disk = new Volume(directory.getUsableSpace(), directory.getTotalSpace(), wal);
        if (disk.size == 0) {
            throw new IOException(directory + " is not accessible");
        }
        return disk.free < quota.free ? disk : quota;
    }

    private DiskSpace onMeasured(Volume found) {
        volume = Optional.of(found);
        long reusable = Math.max(0, reusableUntil - usage.written());
        DiskSpace space = new DiskSpace(found.free, usage.tables(), reusable, found.wal, usage.maxWal());
        room = OptionalLong.of(space.bytesUntil(DiskLevel.FULL));
        DiskLevel next = space.levelAfter(level);
        if (next != level) {
            LOG.atLevel(next.isAtLeast(level) ? Level.WARN : Level.INFO)
                    .log(
                            "The state of the disk is now '{}', with {} MiB free. See docs/how-to/free-a-full-disk.md.",
                            next.label(),
                            found.free >> 20);
            level = next;
            listener.accept(next);
        }
        if (level != DiskLevel.OK && !stopped && context.scheduler().nowMillis() >= nextVacuumAt) {
            vacuum();
        }
        return space;
    }

    private void vacuum() {
        long startedAt = context.scheduler().nowMillis();
        long writtenBefore = usage.written();
        nextVacuumAt = Long.MAX_VALUE;
        queries.vacuum()
                .onSuccess(reusable -> reusableUntil = writtenBefore + reusable)
                .onFailure(cause -> warn("Cannot reclaim the space of deleted keys, retrying", cause))
                .onComplete(ended -> {
                    long now = context.scheduler().nowMillis();
                    nextVacuumAt = now + Math.max(MIN_VACUUM_REST_MILLIS, VACUUM_REST_FACTOR * (now - startedAt));
                });
    }

    private void warn(String what, Throwable cause) {
        String reason = String.valueOf(cause.getMessage());
        if (!stopped && !reason.equals(lastReasons.put(what, reason))) {
            LOG.warn("{}: {}", what, reason);
        }
    }
}
