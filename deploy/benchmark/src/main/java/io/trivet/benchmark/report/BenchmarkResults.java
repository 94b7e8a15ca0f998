package io.trivet.benchmark.report;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Subject;
import io.trivet.benchmark.plan.Workload;
import io.trivet.benchmark.system.ProcessKind;
import io.trivet.benchmark.system.RecoveryResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All there is to report.
 *
 * @param machine and versions, by name
 * @param idleCores shares of one core that processes take while nobody asks for anything
 * @param recovery if a worker was lost
 */
public record BenchmarkResults(
        Map<String, String> machine,
        Map<ProcessKind, Double> idleCores,
        List<MeasurementResult> all,
        Optional<RecoveryResult> recovery) {
    Optional<MeasurementResult> find(Workload workload, DataSet data, int connections, Subject subject) {
        return find(new Measurement(workload, data, connections, subject));
    }

    Optional<MeasurementResult> find(Measurement measurement) {
        return all.stream()
                .filter(result -> result.measurement().equals(measurement))
                .findFirst();
    }

    /** How often the rate of another subject at the same work goes into this one's. */
    Optional<Double> ratio(Measurement measurement, Subject to) {
        return find(measurement)
                .flatMap(one -> find(measurement.withSubject(to))
                        .filter(other -> other.rate() > 0)
                        .map(other -> one.rate() / other.rate()));
    }

    public boolean isEmpty() {
        return all.isEmpty() && recovery.isEmpty();
    }

    public long errors() {
        return all.stream().mapToLong(MeasurementResult::errors).sum()
                + recovery.map(RecoveryResult::errors).orElse(0L);
    }
}
