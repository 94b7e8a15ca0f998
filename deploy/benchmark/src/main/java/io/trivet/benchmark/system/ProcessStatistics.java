package io.trivet.benchmark.system;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Process numbers by kind. */
public record ProcessStatistics(Map<ProcessKind, List<Long>> pids) {
    /** Seconds of processor time so far, of ended children that were waited for too. */
    public Map<ProcessKind, Double> cpuSeconds() {
        return sumByKind(ProcFiles::cpuSeconds);
    }

    /** Megabytes of memory in use; what several share counts once. */
    public Map<ProcessKind, Double> memoryMegabytes() {
        return sumByKind(ProcFiles::megabytes);
    }

    private Map<ProcessKind, Double> sumByKind(ToDoubleFunction<Long> figure) {
        Map<ProcessKind, Double> sums = new EnumMap<>(ProcessKind.class);
        pids.forEach(
                (kind, list) -> sums.put(kind, list.stream().mapToDouble(figure).sum()));
        return sums;
    }

    public static Map<ProcessKind, Double> difference(Map<ProcessKind, Double> after, Map<ProcessKind, Double> before) {
        Map<ProcessKind, Double> differences = new EnumMap<>(ProcessKind.class);
        // A backend that has ended without its parent's knowing would count against the others.
        after.forEach((kind, sum) -> differences.put(kind, Math.max(0, sum - before.getOrDefault(kind, 0.0))));
        return differences;
    }
}
