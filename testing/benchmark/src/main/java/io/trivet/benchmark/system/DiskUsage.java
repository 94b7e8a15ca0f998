package io.trivet.benchmark.system;

import java.io.File;
import java.util.List;
import java.util.Set;

/** The size of a system's files on all its nodes. The WAL is separate, because it does not grow with the keys. */
public record DiskUsage(long dataBytes, long walBytes) {

    public static final DiskUsage NONE = new DiskUsage(0, 0);

    private static final Set<String> WAL_DIRECTORIES = Set.of("pg_wal", "wal");

    /** A file that the system deletes meanwhile counts as empty. */
    public static DiskUsage of(List<File> files) {
        return files.stream().map(DiskUsage::of).reduce(NONE, DiskUsage::plus);
    }

    private static DiskUsage of(File file) {
        File[] children = file.listFiles();
        DiskUsage usage = children == null ? new DiskUsage(file.length(), 0) : of(List.of(children));
        return WAL_DIRECTORIES.contains(file.getName()) ? new DiskUsage(0, usage.dataBytes) : usage;
    }

    private DiskUsage plus(DiskUsage other) {
        return new DiskUsage(dataBytes + other.dataBytes, walBytes + other.walBytes);
    }

    @Override
    public String toString() {
        return "data %,d MB, WAL %,d MB".formatted(dataBytes >> 20, walBytes >> 20);
    }
}
