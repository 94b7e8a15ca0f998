package io.trivet.benchmark.report;

import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.system.DiskUsage;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * The results of a benchmark run, from which all reports are made.
 *
 * @param machine hardware details and software versions, by name
 */
public record BenchmarkResults(Map<String, String> machine, List<MeasurementResult> all) {
    /** Returns the result of another subject for the same work. */
    Optional<MeasurementResult> counterpart(MeasurementResult result, Subject to) {
        return all.stream()
                .filter(other -> other.measurement().equals(result.measurement().withSubject(to)) && other.rate() > 0)
                .findFirst();
    }

    public long errors() {
        return all.stream().mapToLong(MeasurementResult::errors).sum();
    }

    public static double median(double... figures) {
        double[] sorted = DoubleStream.of(figures).sorted().toArray();
        int half = sorted.length / 2;
        if (sorted.length == 0) {
            return 0;
        }
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }

    /**
     * One round of one measurement.
     *
     * @param writtenBytes the bytes that the whole machine has written to its disks
     * @param memoryMegabytes the memory in use after the round
     * @param failovers counted from the system's start
     */
    public record RoundResult(
            LoadSample sample,
            Map<ProcessKind, Double> cpuSeconds,
            long writtenBytes,
            Map<ProcessKind, Double> memoryMegabytes,
            DiskUsage disk,
            long failovers) {}

    /** All rounds of one measurement. Rates, latencies and CPU times are medians of the rounds. */
    public record MeasurementResult(Measurement measurement, List<RoundResult> rounds) {
        private double median(ToDoubleFunction<RoundResult> figure) {
            return BenchmarkResults.median(rounds.stream().mapToDouble(figure).toArray());
        }

        public double rate() {
            return median(round -> round.sample().rate());
        }

        DoubleSummaryStatistics rates() {
            return rounds.stream().mapToDouble(round -> round.sample().rate()).summaryStatistics();
        }

        public double percentileMillis(double percentile) {
            return median(round -> round.sample().latencies().percentileMillis(percentile));
        }

        public long operations() {
            return rounds.stream()
                    .mapToLong(round -> round.sample().operations())
                    .sum();
        }

        public long errors() {
            return rounds.stream().mapToLong(round -> round.sample().errors()).sum();
        }

        public List<String> remarks() {
            return rounds.stream()
                    .flatMap(round -> round.sample().remarks().stream())
                    .toList();
        }

        public Map<ProcessKind, Double> cpuMicrosPerOperation() {
            Map<ProcessKind, Double> cpu = new EnumMap<>(ProcessKind.class);
            for (ProcessKind kind : ProcessKind.values()) {
                if (rounds.stream().anyMatch(round -> round.cpuSeconds().containsKey(kind))) {
                    cpu.put(
                            kind,
                            median(round -> round.cpuSeconds().getOrDefault(kind, 0.0) * 1e6 / operations(round)));
                }
            }
            return cpu;
        }

        /** Returns the mean, because only some rounds contain a checkpoint. */
        public long writtenBytesPerOperation() {
            return rounds.stream().mapToLong(RoundResult::writtenBytes).sum() / Math.max(1, operations());
        }

        public Map<ProcessKind, Double> peakMemoryMegabytes() {
            Map<ProcessKind, Double> memory = new EnumMap<>(ProcessKind.class);
            rounds.forEach(
                    round -> round.memoryMegabytes().forEach((kind, size) -> memory.merge(kind, size, Math::max)));
            return memory;
        }

        private static double operations(RoundResult round) {
            return Math.max(1, round.sample().operations());
        }
    }
}
