package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.cluster.HostShell;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Samples the memory, threads, connections and disk space of nodes on Linux, and finds those that keep growing. */
public final class ResourceUse {
    /** The last third of the samples may exceed the middle third by this factor. The first third is the warm-up. */
    private static final double NOISE = 1.1;

    /** Small counts, such as those of threads, also vary by this number. */
    private static final long SMALL_NOISE = 3;

    /** A figure has a new peak if it exceeds all its earlier sizes by this factor. */
    private static final double NEW_PEAK = 1.02;

    /** A small table or index varies by more than a tenth. */
    private static final long RELATION_NOISE_KIB = 512;

    /** The worker's tables with their TOAST data, and its indexes. */
    private static final String SIZES = """
            select relname::text, pg_table_size(oid) / 1024 from pg_class
            where relnamespace = 'public'::regnamespace and relkind in ('r', 'i')
            order by 1""";

    private static final String HEAP = " live heap, KiB";

    /** Each histogram starts with a full collection, but only every fourth one removes all dead objects. */
    private static final int COLLECTIONS = 4;

    private static final int SEGMENT_MEBIBYTES = 16;
    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofSeconds(60));
    private static final String JCMD =
            Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();

    private final Map<String, Series> samples = new LinkedHashMap<>();
    private final Path histograms;
    private final int minSamples;

    /** @param life identifies the process or database. A new life starts a new series. */
    private record Series(String life, List<Long> values, Predicate<List<Long>> growthTest) {}

    /**
     * @param histograms the directory for the heap's classes at each sample, which show what has grown
     * @param minSamples a process or database with fewer samples is too young to be judged
     */
    public ResourceUse(Path histograms, int minSamples) throws IOException {
        this.histograms = Files.createDirectories(histograms);
        this.minSamples = minSamples;
    }

    public void sampleNode(String name, long processId) throws IOException {
        String pid = Long.toString(processId);
        String histogram = liveHistogram(pid);
        int number = add(name + HEAP, pid, heapBytes(histogram) / 1_024);
        Files.writeString(histograms.resolve(name + "-" + pid + "-" + number + ".txt"), histogram);
        String status = Files.readString(Path.of("/proc", pid, "status"));
        add(name + " resident memory, MiB", pid, find("VmRSS:\\s+(\\d+)", status) / 1_024);
        add(name + " threads", pid, find("Threads:\\s+(\\d+)", status));
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", pid, "fd"))) {
            add(name + " connections and files", pid, descriptors.count());
        }
    }

    public static long liveHeapBytes(long processId) {
        return heapBytes(liveHistogram(Long.toString(processId)));
    }

    private static String liveHistogram(String pid) {
        return Stream.generate(() -> SHELL.run(List.of(JCMD, pid, "GC.class_histogram")))
                .limit(COLLECTIONS)
                .min(Comparator.comparing(ResourceUse::heapBytes))
                .orElseThrow();
    }

    static String threadDump(long processId) {
        return SHELL.run(JCMD, Long.toString(processId), "Thread.print");
    }

    private static long heapBytes(String histogram) {
        return find("Total +\\d+ +(\\d+)", histogram);
    }

    /** @param directory the directory of a PostgreSQL server in a local cluster */
    public void sampleDatabase(String name, Path directory, Function<String, RowSet<Row>> query) {
        String life =
                query.apply("select identity::text from node").iterator().next().getString(0);
        for (Row size : query.apply(SIZES)) {
            String figure = name + " " + size.getString(0) + ", KiB";
            add(figure, life, size.getLong(1), sizes -> peakKeepsRising(sizes, RELATION_NOISE_KIB));
        }
        add(name + " tables, MiB", life, mebibytes(directory.resolve("data/base")));
        long segments = mebibytes(directory.resolve("data/pg_wal")) / SEGMENT_MEBIBYTES;
        add(name + " WAL segments", life, segments);
    }

    private static long mebibytes(Path directory) {
        // PostgreSQL may delete a file meanwhile, which du reports as a failure.
        return find("(?m)^(\\d+)\\t", SHELL.run("sh", "-c", "du -sm \"$0\" || true", directory.toString()));
    }

    private int add(String figure, String life, long value) {
        return add(figure, life, value, ResourceUse::keepsGrowing);
    }

    private int add(String figure, String life, long value, Predicate<List<Long>> growthTest) {
        Series fresh = new Series(life, new ArrayList<>(), growthTest);
        Series series = samples.merge(figure, fresh, (old, next) -> old.life.equals(life) ? old : next);
        series.values.add(value);
        return series.values.size();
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
                .filter(figure -> isGrowing(samples.get(figure)))
                .toList();
    }

    private boolean isGrowing(Series series) {
        return series.values.size() >= minSamples && series.growthTest.test(series.values);
    }

    public void assertLivedLongEnough(String name) {
        assertTrue(
                samples.get(name + HEAP).values.size() >= minSamples, name + " was restarted, which hides its leaks.");
    }

    /**
     * A single file keeps the size of its worst moment, so a fault can raise it by one lasting step. Such
     * steps become rare, whereas a leak sets a new peak in most rounds.
     */
    static boolean peakKeepsRising(List<Long> sizes, long noise) {
        int warmUp = sizes.size() / 3;
        long peaks = IntStream.range(warmUp, sizes.size())
                .filter(i -> sizes.get(i) > NEW_PEAK * Collections.max(sizes.subList(0, i)))
                .count();
        return 2 * peaks > sizes.size() - warmUp && hasRisen(sizes, noise);
    }

    static boolean keepsGrowing(List<Long> series) {
        return hasRisen(series, SMALL_NOISE);
    }

    private static boolean hasRisen(List<Long> series, long noise) {
        int third = series.size() / 3;
        long middle = median(series.subList(third, series.size() - third));
        long last = median(series.subList(series.size() - third, series.size()));
        return last > Math.max(middle * NOISE, middle + noise);
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    /** Returns one line for each figure, with the samples of its present process or database. */
    @Override
    public String toString() {
        return samples.entrySet().stream()
                .map(figure -> "%-40s".formatted(figure.getKey())
                        + figure.getValue().values.stream()
                                .map("%7d"::formatted)
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }
}
