package io.trivet.browser;

import io.trivet.support.StallMonitor;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Records stalls of the disk that all local databases share. No write can succeed during a stall, so such seconds do
 * not count against the cluster.
 */
final class DiskStallMonitor implements AutoCloseable {
    private final Queue<Stall> stalls = new ConcurrentLinkedQueue<>();
    private final StallMonitor watcher;

    private record Stall(long from, long until) {}

    DiskStallMonitor() throws IOException {
        watcher = StallMonitor.ofDisk(this::slow);
    }

    private void slow(long from, long until) {
        if (until - from > StallMonitor.DISK_STALL_NANOS) {
            stalls.add(new Stall(from, until));
        }
    }

    /** Whether the disk stalled in the given second or in an adjacent second. */
    boolean stalledAround(int secondsAgo) {
        long begin = System.nanoTime() - TimeUnit.SECONDS.toNanos(secondsAgo);
        long from = begin - TimeUnit.SECONDS.toNanos(1);
        long until = begin + TimeUnit.SECONDS.toNanos(2);
        return stalls.stream().anyMatch(stall -> stall.from < until && stall.until > from);
    }

    @Override
    public void close() {
        watcher.close();
    }
}
