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
    private static final long MIN_LOST_ROWS = 100_000;

    List<Target> all() {
        List<Target> targets = new ArrayList<>();
        targets.add(againstEtcd(Workload.PUT, 64, 2.5));
        targets.add(againstEtcd(Workload.PUT, 256, 3));
        targets.add(againstEtcd(Workload.GET, 64, 4));
        targets.add(againstEtcd(Workload.GET, 256, 5));
        targets.add(againstEtcd(Workload.CRUD, 64, 3));
        targets.add(Target.atLeast(
                "PUT in the first 20 s / after three minutes",
                0.6,
                "",
                results.ratio(trivet(Workload.COLD_PUT, 64), trivet(Workload.WARM_PUT, 64))));
        targets.add(Target.atMost("100,000 puts in batches of 1,000", 5, " s", bulkSeconds(Workload.BATCH)));
        targets.add(Target.atMost("list of 100,000 keys in pages of 1,000", 2, " s", bulkSeconds(Workload.LIST)));
        targets.add(Target.atMost("PUT, 1 connection: median latency / etcd's", 1, "", latencyRatio(Workload.PUT)));
        targets.add(Target.atMost("GET, 1 connection: median latency / etcd's", 1, "", latencyRatio(Workload.GET)));
        targets.add(Target.atLeast("increments of one key, 64 clients: throughput / etcd's", 5, "", hotKeyRatio()));
        targets.add(Target.atMost("increments of one key: lost or duplicated", 0, "", wrongIncrements()));
        targets.add(transfers(DataSet.MANY_ACCOUNTS, 1));
        targets.add(transfers(DataSet.FEW_ACCOUNTS, 3));
        targets.addAll(againstDefault("1,000,000 keys / 10,000", 0.8, DataSet.MANY_KEYS, Subject.TRIVET));
        targets.addAll(againstDefault("TLS between nodes / plain", 0.85, DataSet.DEFAULT, Subject.TRIVET_TLS));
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

    private static Measurement trivet(Workload workload, int connections) {
        return new Measurement(
                workload, workload == Workload.CRUD ? DataSet.CRUD : DataSet.DEFAULT, connections, Subject.TRIVET);
    }

    private Target againstEtcd(Workload workload, int connections, double times) {
        return Target.atLeast(
                workload.name() + ", " + connections + " connections: throughput / etcd's (JSON)",
                times,
                "",
                results.ratio(trivet(workload, connections), Subject.ETCD));
    }

    private Target transfers(DataSet accounts, double times) {
        return Target.atLeast(
                "transfers among %,d accounts, 64 clients: throughput / etcd's".formatted(accounts.keys()),
                times,
                "",
                results.ratio(new Measurement(Workload.TRANSFER, accounts, 64, Subject.TRIVET), Subject.ETCD));
    }

    private Optional<Double> bulkSeconds(Workload workload) {
        return results.find(workload, DataSet.BULK, 1, Subject.TRIVET)
                .map(result -> DataSet.BULK.keys() / result.rate());
    }

    private Optional<Double> hotKeyRatio() {
        // The hot key is measured with the plan's first data set, which need not be the default one.
        return results.all().stream()
                .map(MeasurementResult::measurement)
                .filter(measurement -> measurement.workload() == Workload.HOT)
                .filter(measurement -> measurement.subject() == Subject.TRIVET)
                .findFirst()
                .flatMap(measurement -> results.ratio(measurement, Subject.ETCD));
    }

    private Optional<Double> latencyRatio(Workload workload) {
        Measurement measurement = trivet(workload, 1);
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

    /** Compares puts and gets with those of the plain cluster on the default data set. */
    private List<Target> againstDefault(String name, double bound, DataSet data, Subject subject) {
        return Stream.of(Workload.PUT, Workload.GET)
                .flatMap(workload -> Stream.of(64, 256)
                        .map(connections -> Target.atLeast(
                                workload.name() + ", " + connections + " connections, " + name,
                                bound,
                                "",
                                results.ratio(
                                        new Measurement(workload, data, connections, subject),
                                        trivet(workload, connections)))))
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
