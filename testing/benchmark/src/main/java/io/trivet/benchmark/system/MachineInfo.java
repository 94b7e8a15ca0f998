package io.trivet.benchmark.system;

import io.trivet.benchmark.tools.Checkout;
import io.trivet.postgres.OwnPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes the hardware, disk speed and software versions for the report. */
public final class MachineInfo {
    private static final Pattern PROCESSOR = Pattern.compile("(?m)^model name\\s*: (.*)$");
    private static final Pattern MEMORY = Pattern.compile("(?m)^MemTotal:\\s*(\\d+) kB");
    private static final Pattern WRITTEN_KILOBYTES = Pattern.compile("(?m)^pgpgout (\\d+)");
    private static final int SYNC_BYTES = 4_096;
    private static final int SYNCS = 201;

    private MachineInfo() {}

    public static Map<String, String> collect(WorkDirectory directory) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Trivet", Checkout.commit());
        facts.put(
                "processor",
                Runtime.getRuntime().availableProcessors() + " x " + find(PROCESSOR, "/proc/cpuinfo", "unknown"));
        facts.put("memory", Long.parseLong(find(MEMORY, "/proc/meminfo", "0")) / 1024 + " MB");
        facts.put("system", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        facts.put("load before", read("/proc/loadavg").strip());
        facts.put("disk", "a sync of 4 kB takes %.2f ms (median)".formatted(medianSyncMillis(directory)));
        facts.put("Java", System.getProperty("java.runtime.version"));
        facts.put(
                "PostgreSQL",
                Integer.toString(OwnPostgres.binaries(directory.path()).version()));
        return facts;
    }

    /** Returns the bytes that the whole machine has written to its disks. */
    public static long writtenBytes() {
        return Long.parseLong(find(WRITTEN_KILOBYTES, "/proc/vmstat", "0")) * 1024;
    }

    private static String find(Pattern pattern, String file, String fallback) {
        Matcher matcher = pattern.matcher(read(file));
        return matcher.find() ? matcher.group(1) : fallback;
    }

    private static String read(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            return "";
        }
    }

    /** Times a small append followed by a sync, which is the minimum cost of a commit. */
    private static double medianSyncMillis(WorkDirectory directory) {
        Path file = directory.resolve("sync");
        double[] millis = new double[SYNCS];
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int i = 0; i < SYNCS; i++) {
                long startNanos = System.nanoTime();
                channel.write(ByteBuffer.allocate(SYNC_BYTES));
                channel.force(false);
                millis[i] = (System.nanoTime() - startNanos) / 1e6;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Arrays.sort(millis);
        return millis[SYNCS / 2];
    }
}
