package io.trivet.benchmark.report;

import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.report.BenchmarkResults.RoundResult;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.benchmark.system.RecoveryResult;
import io.trivet.benchmark.system.RecoveryResult.Interval;
import io.trivet.benchmark.system.RecoveryResult.LostWorker;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Map;

/** Formats the results as JSON, including every single round. */
public record JsonResults(BenchmarkResults results) {
    public JsonObject json() {
        JsonObject machine = new JsonObject();
        results.machine().forEach(machine::put);
        JsonArray measurements = new JsonArray();
        results.all().forEach(result -> measurements.add(json(result)));
        JsonObject all = new JsonObject()
                .put("machine", machine)
                .put("idle", json(results.idleCores()))
                .put("cells", measurements);
        results.recovery().ifPresent(recovery -> all.put("heal", json(recovery)));
        return all;
    }

    private static JsonObject json(RecoveryResult recovery) {
        LostWorker lostWorker = recovery.lostWorker();
        JsonArray timeline = new JsonArray();
        recovery.timeline()
                .forEach(second ->
                        timeline.add(json(second.interval()).put("under_replicated", second.underReplicated())));
        return new JsonObject()
                .put("lost", lostWorker.name())
                .put("workers", lostWorker.clusterSize())
                .put("keys", lostWorker.data().keys())
                .put("bytes", lostWorker.data().valueBytes())
                .put("held", lostWorker.rows())
                .put("copied", lostWorker.copiedRows())
                .put("maximum", recovery.maxRate())
                .put("pace", recovery.targetRate())
                .put("until_down", recovery.untilDown().sample().seconds())
                .put("seconds", recovery.seconds())
                .put("rows_per_second", recovery.rowsPerSecond())
                .put("load_before", json(recovery.before()))
                .put("load_until_down", json(recovery.untilDown()))
                .put("load_healing", json(recovery.recovering()))
                .put("course", timeline);
    }

    private static JsonObject json(Interval interval) {
        return json(interval.sample()).put("lost_client_seconds", interval.lostClientSeconds());
    }

    private static JsonObject json(MeasurementResult result) {
        Measurement measurement = result.measurement();
        JsonArray rounds = new JsonArray();
        result.rounds().forEach(round -> rounds.add(json(round)));
        return new JsonObject()
                .put("work", measurement.workload().name())
                .put("subject", measurement.subject().name())
                .put("keys", measurement.data().keys())
                .put("bytes", measurement.data().valueBytes())
                .put("connections", measurement.connections())
                .put("rate", result.rate())
                .put("p50", result.percentileMillis(50))
                .put("p99", result.percentileMillis(99))
                .put("p999", result.percentileMillis(99.9))
                .put("errors", result.errors())
                .put("rounds", rounds);
    }

    private static JsonObject json(RoundResult round) {
        return json(round.sample())
                .put("written", round.walBytes())
                .put("heap", round.heapMegabytes())
                .put("cpu", json(round.cpuSeconds()))
                .put("memory", json(round.memoryMegabytes()));
    }

    private static JsonObject json(LoadSample sample) {
        return new JsonObject()
                .put("operations", sample.operations())
                .put("errors", sample.errors())
                .put("remarks", new JsonArray(sample.remarks()))
                .put("seconds", sample.seconds())
                .put("p50", sample.latencies().percentileMillis(50))
                .put("p99", sample.latencies().percentileMillis(99))
                .put("p999", sample.latencies().percentileMillis(99.9));
    }

    private static JsonObject json(Map<ProcessKind, Double> byKind) {
        JsonObject json = new JsonObject();
        byKind.forEach((kind, figure) -> json.put(kind.name().toLowerCase(Locale.ROOT), figure));
        return json;
    }
}
