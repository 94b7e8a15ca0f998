package io.trivet.benchmark.report;

import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.report.BenchmarkResults.RoundResult;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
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
        return new JsonObject().put("machine", machine).put("cells", measurements);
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
        LoadSample sample = round.sample();
        return new JsonObject()
                .put("operations", sample.operations())
                .put("errors", sample.errors())
                .put("remarks", new JsonArray(sample.remarks()))
                .put("seconds", sample.seconds())
                .put("p50", sample.latencies().percentileMillis(50))
                .put("p99", sample.latencies().percentileMillis(99))
                .put("p999", sample.latencies().percentileMillis(99.9))
                .put("written", round.writtenBytes())
                .put("data", round.disk().dataBytes())
                .put("wal", round.disk().walBytes())
                .put("failovers", round.failovers())
                .put("cpu", json(round.cpuSeconds()))
                .put("memory", json(round.memoryMegabytes()));
    }

    private static JsonObject json(Map<ProcessKind, Double> byKind) {
        JsonObject json = new JsonObject();
        byKind.forEach((kind, figure) -> json.put(kind.name().toLowerCase(Locale.ROOT), figure));
        return json;
    }
}
