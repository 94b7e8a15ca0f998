package io.trivet.worker;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import io.trivet.settings.InvalidSettingsException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Divides a worker's memory. The script {@code bin/trivet} has already chosen the heap. All sizes are bytes.
 *
 * @param total {@code MEMORY}, or else the limit of the container or service
 * @param direct Java's limit for the buffers outside the heap, which the key cache shares with the network
 */
record WorkerMemory(Optional<Long> total, long heap, long direct, boolean ownPostgres) {
    /** Classes, compiled code, the compiler and the stacks of threads. */
    private static final long JVM_BYTES = 176 << 20;

    /** A container's limit also counts sockets and page tables. */
    private static final int SYSTEM_DIVISOR = 16;

    private static final long MIN_CACHE_BYTES = 16 << 20;
    private static final long DEFAULT_CACHE_BYTES = 64 << 20;

    static WorkerMemory ofThisProcess(Optional<Long> setting, boolean ownPostgres) {
        long available =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        Optional<Long> total = setting.map(bytes -> Math.min(bytes, available))
                .or(() -> Optional.of(available).filter(WorkerMemory::isLessThanMachine));
        long heap = Runtime.getRuntime().maxMemory();
        WorkerMemory memory = new WorkerMemory(total, heap, directLimit().orElse(heap), ownPostgres);
        if (setting.isPresent() && memory.unassigned(setting.get()) < MIN_CACHE_BYTES) {
            throw new InvalidSettingsException(List.of(
                    "MEMORY is too small. Raise it, to at least 768MiB with DATA_DIR. Or lower the heap with -Xmx."));
        }
        return memory;
    }

    /** The size of the key cache. Its upper limit leaves memory in which the system caches PostgreSQL's files. */
    long cacheBytes(Optional<Long> requested) {
        long room = total.map(
                        bytes -> Math.min(unassigned(bytes) - bytes / SYSTEM_DIVISOR, bytes / (ownPostgres ? 4 : 2)))
                .orElse(heap / 4);
        long wanted = requested.or(() -> total).orElse(DEFAULT_CACHE_BYTES);
        long allowedByJava = Math.max(direct / 4, direct - heap);
        return Math.min(Math.min(wanted, allowedByJava), Math.max(MIN_CACHE_BYTES, room));
    }

    String describe(long cacheBytes) {
        String limit = total.map(bytes -> (bytes >> 20) + " MiB").orElse("no limit");
        long postgres = postgresBytes(total.orElse(0L));
        return "Memory: " + limit + ". The heap gets " + (heap >> 20) + " MiB, the key cache " + (cacheBytes >> 20)
                + " MiB" + (postgres > 0 ? ", PostgreSQL " + (postgres >> 20) + " MiB." : ".");
    }

    private long unassigned(long totalBytes) {
        long networkBuffers = heap / 2;
        return totalBytes - heap - networkBuffers - JVM_BYTES - postgresBytes(totalBytes);
    }

    /** PostgreSQL's buffers take a quarter, and its processes the rest of this third. */
    private long postgresBytes(long totalBytes) {
        return ownPostgres ? totalBytes / 3 : 0;
    }

    /** Java does not tell whether it has found a limit. Only Linux has such limits, and this file. */
    private static boolean isLessThanMachine(long bytes) {
        try {
            String totalLine = Files.readAllLines(Path.of("/proc/meminfo")).get(0);
            return bytes < 1024 * Long.parseLong(totalLine.replaceAll("\\D", ""));
        } catch (IOException notLinux) {
            return false;
        }
    }

    private static Optional<Long> directLimit() {
        try {
            return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                    .map(jvm ->
                            Long.valueOf(jvm.getVMOption("MaxDirectMemorySize").getValue()))
                    .filter(bytes -> bytes > 0);
        } catch (IllegalArgumentException notHotSpot) {
            return Optional.empty();
        }
    }
}
