package io.trivet.benchmark.scale;

import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Limits the CPU time of groups of processes with Linux's cgroups. Close it after the processes have ended. */
final class CpuQuotas implements AutoCloseable {
    /** The kernel grants at least 1 ms in each period. */
    static final double MIN_CORES = 0.1;

    /** With the default of 100 ms, a process would freeze for so long that it looks like a failure. */
    private static final int PERIOD_MICROS = 10_000;

    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final Pattern OWN_GROUP_IN_V1 = Pattern.compile("(?m)^\\d+:cpu(?:,cpuacct)?:/(.*)$");

    private final Path parent;
    private final List<Path> groups = new ArrayList<>();

    private CpuQuotas(Path parent) {
        this.parent = parent;
    }

    static CpuQuotas open() {
        try {
            Matcher own = OWN_GROUP_IN_V1.matcher(Files.readString(Path.of("/proc/self/cgroup")));
            Path parent = own.find() ? ROOT.resolve("cpu").resolve(own.group(1)) : ROOT;
            if (!Files.isWritable(parent)) {
                throw UserError.usage("Cannot create cgroups in " + parent + ". Run the part machines as root.");
            }
            return new CpuQuotas(parent);
        } catch (IOException e) {
            throw new UserError("Cannot find the cgroups (" + e + ").");
        }
    }

    /** Lets the processes and their later children use this many cores together. */
    void limit(List<Long> pids, double cores) {
        Path group =
                parent.resolve("trivet-benchmark-" + ProcessHandle.current().pid() + "-" + groups.size());
        long quotaMicros = Math.round(cores * PERIOD_MICROS);
        try {
            groups.add(Files.createDirectory(group));
            if (Files.exists(group.resolve("cpu.max"))) {
                Files.writeString(group.resolve("cpu.max"), quotaMicros + " " + PERIOD_MICROS);
            } else {
                Files.writeString(group.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_MICROS));
                Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quotaMicros));
            }
            for (long pid : pids) {
                join(group, pid);
            }
        } catch (IOException e) {
            throw new UserError("Cannot limit the CPU time in " + group + " (" + e + ").");
        }
    }

    /** Some processes of PostgreSQL live only briefly. */
    private static void join(Path group, long pid) throws IOException {
        try {
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
        } catch (IOException e) {
            if (ProcessHandle.of(pid).isPresent()) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        for (Path group : groups) {
            try {
                Files.delete(group);
            } catch (IOException e) {
                throw new UserError("Cannot delete " + group + " (" + e + "). Remove it with rmdir.");
            }
        }
    }
}
