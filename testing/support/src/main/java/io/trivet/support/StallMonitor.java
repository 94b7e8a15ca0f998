package io.trivet.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Reports when this JVM gets no CPU time or the disk is slow. A measurement taken during such a stall describes the
 * machine, not the store.
 */
public final class StallMonitor implements AutoCloseable {
    /** A sync this slow invalidates a measurement: a few of them in a row add up to a second without a success. */
    public static final long DISK_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final long REPORT_THRESHOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CLOCK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long SYNC_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Listener listener;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Called on the monitor's own thread. */
    public interface Listener {
        void stalled(long fromNanos, long untilNanos);
    }

    private StallMonitor(Listener listener) {
        this.listener = listener;
    }

    public static StallMonitor ofJvm(Listener listener) {
        StallMonitor monitor = new StallMonitor(listener);
        startDaemon("jvm-stall-monitor", monitor::watchClock);
        return monitor;
    }

    /** Monitors the disk that holds temporary files. */
    public static StallMonitor ofDisk(Listener listener) throws IOException {
        return ofDisk(listener, Path.of(System.getProperty("java.io.tmpdir")));
    }

    public static StallMonitor ofDisk(Listener listener, Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "trivet-disk", "");
        StallMonitor monitor = new StallMonitor(listener);
        startDaemon("disk-stall-monitor", () -> monitor.watchDisk(file));
        return monitor;
    }

    private static void startDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void watchClock() {
        long previous = System.nanoTime();
        while (!awaitClose(CLOCK_INTERVAL_NANOS)) {
            long now = System.nanoTime();
            if (now - previous - CLOCK_INTERVAL_NANOS > REPORT_THRESHOLD_NANOS) {
                listener.stalled(previous, now);
            }
            previous = now;
        }
    }

    private void watchDisk(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            do {
                long start = System.nanoTime();
                channel.write(ByteBuffer.wrap(new byte[] {1}), 0);
                channel.force(false);
                long now = System.nanoTime();
                if (now - start > REPORT_THRESHOLD_NANOS) {
                    listener.stalled(start, now);
                }
            } while (!awaitClose(SYNC_INTERVAL_NANOS));
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean awaitClose(long nanos) {
        try {
            return closed.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
