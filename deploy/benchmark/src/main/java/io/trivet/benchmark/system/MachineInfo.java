package io.trivet.benchmark.system;

import io.trivet.benchmark.load.ExternalTool;
import io.trivet.postgres.PostgresBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** On what it was measured, and with what. */
public final class MachineInfo {
    private static final Pattern PROCESSOR = Pattern.compile("(?m)^model name\\s*: (.*)$");
    private static final Pattern MEMORY = Pattern.compile("(?m)^MemTotal:\\s*(\\d+) kB");

    private MachineInfo() {}

    /** @param commit of the source, or what else is known of it */
    public static Map<String, String> collect(WorkDirectory directory, String commit) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Trivet", commit);
        facts.put(
                "processor",
                Runtime.getRuntime().availableProcessors() + " x " + find(PROCESSOR, "/proc/cpuinfo", "unknown"));
        facts.put("memory", Long.parseLong(find(MEMORY, "/proc/meminfo", "0")) / 1024 + " MB");
        facts.put("system", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        facts.put("load before", read("/proc/loadavg").strip());
        facts.put("disk", "a sync of 4 kB takes %.2f ms (median)".formatted(Disk.medianSyncMillis(directory)));
        facts.put("Java", System.getProperty("java.runtime.version"));
        facts.put("PostgreSQL", Integer.toString(PostgresBinaries.current().version()));
        return facts;
    }

    /** Such as {@code etcd Version: 3.4.23}. */
    public static String version(String... command) {
        return ExternalTool.firstLine(List.of(command)).replaceFirst(" \\[.*| Copyright.*", "");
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
}
