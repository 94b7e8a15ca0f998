package io.trivet.system.soak;

import io.trivet.system.cluster.HostShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples the memory, threads, connections and disk space of nodes on Linux, and finds those that keep growing. */
public final class ResourceUse {
    /** The last third of the samples may exceed the middle third by this factor. The first third is the warm-up. */
    private static final double NOISE = 1.1;

    /** Small counts, such as those of threads, also vary by this number. */
    private static final long SMALL_NOISE = 3;

    /** Each histogram starts with a full collection, but only every fourth one removes all dead objects. */
    private static final int COLLECTIONS = 4;

    private static final int SEGMENT_MEBIBYTES = 16;
    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofSeconds(60));
    private static final String JCMD =
            Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();

    private final Map<String, List<Long>> samples = new LinkedHashMap<>();
    private final Map<String, String> pids = new LinkedHashMap<>();
    private final Path histograms;

    /** @param histograms the directory for the heap's classes at each sample, which show what has grown */
    public ResourceUse(Path histograms) throws IOException {
        this.histograms = Files.createDirectories(histograms);
    }

    public void sampleNode(String name, long processId) throws IOException {
        String pid = Long.toString(processId);
        if (!pids.computeIfAbsent(name, first -> pid).equals(pid)) {
            throw new AssertionError(name + " was restarted, which hides its leaks.");
        }
        String histogram = Stream.generate(() -> SHELL.run(List.of(JCMD, pid, "GC.class_histogram")))
                .limit(COLLECTIONS)
                .min(Comparator.comparing(ResourceUse::heapBytes))
                .orElseThrow();
        int number = add(name + " live heap, KiB", heapBytes(histogram) / 1_024);
        Files.writeString(histograms.resolve(name + "-" + number + ".txt"), histogram);
        String status = Files.readString(Path.of("/proc", pid, "status"));
        add(name + " resident memory, MiB", find("VmRSS:\\s+(\\d+)", status) / 1_024);
        add(name + " threads", find("Threads:\\s+(\\d+)", status));
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", pid, "fd"))) {
            add(name + " connections and files", descriptors.count());
        }
    }

    static String threadDump(long processId) {
        return SHELL.run(JCMD, Long.toString(processId), "Thread.print");
    }

    private static long heapBytes(String histogram) {
        return find("Total +\\d+ +(\\d+)", histogram);
    }

    /** @param directory the directory of a PostgreSQL server in a local cluster */
    public void sampleDatabase(String name, Path directory) {
        add(name + " tables, MiB", mebibytes(directory.resolve("data/base")));
        add(name + " WAL segments", mebibytes(directory.resolve("data/pg_wal")) / SEGMENT_MEBIBYTES);
    }

    private static long mebibytes(Path directory) {
        // PostgreSQL may delete a file meanwhile, which du reports as a failure.
        return find("(?m)^(\\d+)\\t", SHELL.run("sh", "-c", "du -sm \"$0\" || true", directory.toString()));
    }

    private int add(String figure, long value) {
        List<Long> series = samples.computeIfAbsent(figure, first -> new ArrayList<>());
        series.add(value);
        return series.size();
    }

    private static long find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        if (!matcher.find()) {
            throw new AssertionError("Cannot find " + pattern + " in: " + text);
        }
        return Long.parseLong(matcher.group(1));
    }

    /** Returns the names of the figures that have not stopped growing. */
    public List<String> growing() {
        return samples.keySet().stream()
                .filter(figure -> samples.get(figure).size() >= 3 && keepsGrowing(samples.get(figure)))
                .toList();
    }

    static boolean keepsGrowing(List<Long> series) {
        int third = series.size() / 3;
        long middle = median(series.subList(third, series.size() - third));
        long last = median(series.subList(series.size() - third, series.size()));
        return last > Math.max(middle * NOISE, middle + SMALL_NOISE);
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    /** Returns one line for each figure, with all its samples. */
    @Override
    public String toString() {
        return samples.entrySet().stream()
                .map(figure -> "%-34s".formatted(figure.getKey())
                        + figure.getValue().stream().map("%7d"::formatted).collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }
}
