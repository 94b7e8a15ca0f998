package io.trivet.benchmark.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What Linux tells of a process. Nothing, of one that has ended. */
final class ProcFiles {
    /** Whatever the kernel counts in, to the outside it is this, everywhere. */
    private static final double TICKS_PER_SECOND = 100;
    /** User and system time are fields 14 and 15; those of ended children follow. Behind the name comes field 3. */
    private static final int UTIME_INDEX = 14 - 3;

    private static final int TIME_FIELDS = 4;
    private static final Pattern PSS = Pattern.compile("(?m)^Pss:\\s+(\\d+) kB");
    private static final Pattern RSS = Pattern.compile("(?m)^VmRSS:\\s+(\\d+) kB");

    private ProcFiles() {}

    static double cpuSeconds(long pid) {
        return cpuSeconds(read(pid, "stat"));
    }

    static double cpuSeconds(String stat) {
        // A program's name may hold anything, a parenthesis too.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
        double ticks = 0;
        for (int i = UTIME_INDEX; i < UTIME_INDEX + TIME_FIELDS && i < fields.length; i++) {
            ticks += Long.parseLong(fields[i]);
        }
        return ticks / TICKS_PER_SECOND;
    }

    /** Who may not look closely is told what is resident, in which every backend has the shared memory. */
    static double megabytes(long pid) {
        String rollup = read(pid, "smaps_rollup");
        return rollup.isEmpty() ? megabytes(RSS, read(pid, "status")) : megabytes(PSS, rollup);
    }

    static double megabytes(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.find() ? Long.parseLong(found.group(1)) / 1024.0 : 0;
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), file));
        } catch (IOException exited) {
            return "";
        }
    }
}
