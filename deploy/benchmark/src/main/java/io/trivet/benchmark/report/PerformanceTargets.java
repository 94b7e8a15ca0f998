package io.trivet.benchmark.report;

import io.trivet.benchmark.load.HotKeyLoad;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.system.RecoveryResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Defines Trivet's performance targets and checks the results against them. */
record PerformanceTargets(BenchmarkResults results) {

    private static final int ROWS_PER_PUT = 3;
    private static final long MIN_LOST_ROWS = 100_000;

    List<Target> all() {
        List<Target> targets = new ArrayList<>();
        targets.addAll(againstEtcd(Workload.PUT, 2));
        targets.add(Target.atMost("PUT, 1 connection: median latency / etcd's", 1, "", latencyRatio()));
        targets.addAll(againstEtcd(Workload.GET, 3));
        targets.add(Target.atLeast(
                "increments of one key, 64 clients: throughput / etcd's", 5, "", ratio(Workload.HOT, 64)));
        targets.add(Target.atMost("increments of one key: lost or duplicated", 0, "", wrongIncrements()));
        targets.add(Target.atLeast(
                "rows of PUT, 256 connections / sorted upserts of 64 in PostgreSQL", 0.5, "", rowRateRatio()));
        targets.addAll(manyKeys());
        targets.addAll(recoveryTargets());
        return targets;
    }

    private List<Target> recoveryTargets() {
        Optional<RecoveryResult> recovery =
                results.recovery().filter(each -> each.lostWorker().rows() >= MIN_LOST_ROWS);
        return List.of(
                Target.atMost(
                        "100,000 rows on a lost worker: from down to fully replicated",
                        10,
                        " s",
                        recovery.map(RecoveryResult::seconds)),
                Target.atMost(
                        "during the recovery, at half the maximum load: p99",
                        100,
                        " ms",
                        recovery.map(
                                each -> each.recovering().sample().latencies().percentileMillis(99))),
                Target.atMost("client-seconds without a success since the loss", 0, "", recovery.map(each ->
                        (double) each.lostClientSeconds())));
    }

    private List<Target> againstEtcd(Workload workload, double times) {
        return Stream.of(64, 256)
                .map(connections -> Target.atLeast(
                        workload.name() + ", " + connections + " connections: throughput / etcd's (JSON)",
                        times,
                        "",
                        ratio(workload, connections)))
                .toList();
    }

    private Optional<Double> ratio(Workload workload, int connections) {
        // The hot key is measured with the plan's first data set, which need not be the default one.
        return results.all().stream()
                .map(MeasurementResult::measurement)
                .filter(measurement -> measurement.workload() == workload && measurement.connections() == connections)
                .filter(measurement ->
                        workload == Workload.HOT || measurement.data().equals(DataSet.DEFAULT))
                .filter(measurement -> measurement.subject() == Subject.TRIVET)
                .findFirst()
                .flatMap(measurement -> results.ratio(measurement, Subject.ETCD));
    }

    private Optional<Double> latencyRatio() {
        Measurement measurement = new Measurement(Workload.PUT, DataSet.DEFAULT, 1, Subject.TRIVET);
        return results.find(measurement)
                .flatMap(one -> results.find(measurement.withSubject(Subject.ETCD))
                        .filter(other -> other.percentileMillis(50) > 0)
                        .map(other -> one.percentileMillis(50) / other.percentileMillis(50)));
    }

    private Optional<Double> wrongIncrements() {
        return results.all().stream()
                .filter(result -> result.measurement().workload() == Workload.HOT
                        && result.measurement().subject() == Subject.TRIVET)
                .map(result -> (double) result.remarks().stream()
                        .filter(HotKeyLoad::isViolation)
                        .count())
                .findFirst();
    }

    private Optional<Double> rowRateRatio() {
        Optional<MeasurementResult> sorted = results.all().stream()
                .filter(result -> result.measurement().workload() == Workload.SORTED)
                .findFirst();
        return results.find(Workload.PUT, DataSet.DEFAULT, 256, Subject.TRIVET)
                .flatMap(put -> sorted.filter(baseline -> baseline.rate() > 0)
                        .map(baseline -> put.rate() * ROWS_PER_PUT / (baseline.rate() * Workload.SORTED.rows())));
    }

    private List<Target> manyKeys() {
        return Stream.of(Workload.PUT, Workload.GET)
                .flatMap(workload -> Stream.of(64, 256)
                        .map(connections -> Target.atLeast(
                                workload.name() + ", " + connections + " connections, 1,000,000 keys / 10,000",
                                0.8,
                                "",
                                results.find(workload, DataSet.MANY_KEYS, connections, Subject.TRIVET)
                                        .flatMap(many -> results.find(
                                                        workload, DataSet.DEFAULT, connections, Subject.TRIVET)
                                                .filter(few -> few.rate() > 0)
                                                .map(few -> many.rate() / few.rate())))))
                .toList();
    }

    /** A bound and the measured value, which is empty if the run skipped that measurement. */
    record Target(String name, boolean higherIsBetter, double bound, String unit, Optional<Double> measured) {
        static Target atLeast(String name, double bound, String unit, Optional<Double> measured) {
            return new Target(name, true, bound, unit, measured);
        }

        static Target atMost(String name, double bound, String unit, Optional<Double> measured) {
            return new Target(name, false, bound, unit, measured);
        }

        String wanted() {
            return (higherIsBetter ? ">= " : "<= ") + text(bound);
        }

        String found() {
            return measured.map(this::text).orElse("-");
        }

        private String text(double figure) {
            return (figure >= 100 ? "%.0f%s" : "%.2f%s").formatted(figure, unit);
        }

        String verdict() {
            return measured.map(figure -> (higherIsBetter ? figure >= bound : figure <= bound) ? "met" : "NOT MET")
                    .orElse("not measured");
        }
    }
}
