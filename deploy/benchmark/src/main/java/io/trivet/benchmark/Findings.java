package io.trivet.benchmark;

import io.trivet.benchmark.report.BenchmarkResults;
import io.trivet.benchmark.report.MeasurementResult;
import io.trivet.benchmark.system.ProcessKind;
import io.trivet.benchmark.system.RecoveryResult;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What there is so far: whoever ends it early wants to see that. */
final class Findings {
    private final Map<String, String> machine = new LinkedHashMap<>();
    private final Map<ProcessKind, Double> idle = new EnumMap<>(ProcessKind.class);
    private Supplier<List<MeasurementResult>> compared = List::of;
    private Optional<RecoveryResult> recovery = Optional.empty();

    void machine(Map<String, String> facts) {
        machine.putAll(facts);
    }

    void idle(Map<ProcessKind, Double> shares) {
        idle.putAll(shares);
    }

    /** @param results as far as they are there when they are asked for */
    void compared(Supplier<List<MeasurementResult>> results) {
        compared = results;
    }

    void recovery(RecoveryResult what) {
        recovery = Optional.of(what);
    }

    BenchmarkResults results() {
        return new BenchmarkResults(machine, idle, compared.get(), recovery);
    }
}
