package io.trivet.worker;

import io.trivet.telemetry.Metrics;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports how full PostgreSQL's disk is. SQL cannot tell that, so the operator names a directory on the disk. A scrape
 * never touches the disk, because a failing disk can block its caller.
 */
final class DiskMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMetrics.class);
    private static final long INTERVAL_MILLIS = 10_000;

    private final Vertx vertx;
    private final Path directory;
    private Future<Space> measurement = Future.succeededFuture();
    private volatile Space space = Space.UNKNOWN;

    private record Space(double freeBytes, double sizeBytes) {
        static final Space UNKNOWN = new Space(Double.NaN, Double.NaN);
    }

    private DiskMetrics(Vertx vertx, Path directory) {
        this.vertx = vertx;
        this.directory = directory;
    }

    /** Measures until the calling verticle is undeployed. */
    static void start(Vertx vertx, Metrics metrics, Path directory) {
        DiskMetrics disk = new DiskMetrics(vertx, directory);
        metrics.gauge("disk.free.bytes", "Free space on POSTGRES_DISK", () -> disk.space.freeBytes());
        metrics.gauge("disk.size.bytes", "Size of POSTGRES_DISK", () -> disk.space.sizeBytes());
        vertx.setPeriodic(0, INTERVAL_MILLIS, tick -> disk.measureUnlessBusy());
    }

    private void measureUnlessBusy() {
        if (measurement.isComplete()) {
            boolean failedBefore = measurement.failed();
            measurement = vertx.executeBlocking(this::measure, false).onComplete(found -> space = found, cause -> {
                space = Space.UNKNOWN;
                if (!failedBefore) {
                    LOG.warn("Cannot measure POSTGRES_DISK, so no alert warns of a full disk: {}", cause.getMessage());
                }
            });
        }
    }

    /** Unlike this API, {@code Files.getFileStore} must find the mount point, which can fail in a container. */
    private Space measure() throws IOException {
        File file = directory.toFile();
        long sizeBytes = file.getTotalSpace();
        if (sizeBytes == 0) {
            throw new IOException(directory + " is not accessible");
        }
        return new Space(file.getUsableSpace(), sizeBytes);
    }
}
