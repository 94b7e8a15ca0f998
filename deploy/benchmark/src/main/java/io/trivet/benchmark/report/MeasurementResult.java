package io.trivet.benchmark.report;

import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.system.ProcessKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** A cell in all rounds: each figure is the median of theirs. */
public record MeasurementResult(Measurement measurement, List<RoundResult> rounds) {
    private double median(ToDoubleFunction<RoundResult> figure) {
        return Median.of(rounds.stream().mapToDouble(figure).toArray());
    }

    public double rate() {
        return median(round -> round.sample().rate());
    }

    public double minRate() {
        return rounds.stream().mapToDouble(round -> round.sample().rate()).min().orElse(0);
    }

    public double maxRate() {
        return rounds.stream().mapToDouble(round -> round.sample().rate()).max().orElse(0);
    }

    /** Milliseconds. */
    public double percentileMillis(double percentile) {
        return median(round -> round.sample().latencies().percentileMillis(percentile));
    }

    public long operations() {
        return rounds.stream().mapToLong(round -> round.sample().operations()).sum();
    }

    public long errors() {
        return rounds.stream().mapToLong(round -> round.sample().errors()).sum();
    }

    public List<String> remarks() {
        return rounds.stream()
                .flatMap(round -> round.sample().remarks().stream())
                .toList();
    }

    /** Microseconds of processor time for each operation. */
    public Map<ProcessKind, Double> cpuMicrosPerOperation() {
        Map<ProcessKind, Double> cpu = new EnumMap<>(ProcessKind.class);
        for (ProcessKind kind : ProcessKind.values()) {
            if (rounds.stream().anyMatch(round -> round.cpuSeconds().containsKey(kind))) {
                cpu.put(kind, median(round -> round.cpuSeconds().getOrDefault(kind, 0.0) * 1e6 / operations(round)));
            }
        }
        return cpu;
    }

    /** Bytes in logs of changes for each operation. */
    public double walBytesPerOperation() {
        return median(round -> (double) round.walBytes() / operations(round));
    }

    /** Megabytes, where most of it was used. */
    public Map<ProcessKind, Double> peakMemoryMegabytes() {
        Map<ProcessKind, Double> memory = new EnumMap<>(ProcessKind.class);
        rounds.forEach(round -> round.memoryMegabytes().forEach((kind, size) -> memory.merge(kind, size, Math::max)));
        return memory;
    }

    private static double operations(RoundResult round) {
        return Math.max(1, round.sample().operations());
    }
}
