package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.AvailabilityResult.Summary;
import io.trivet.benchmark.faults.ClientTimeline.Stats;
import io.trivet.benchmark.faults.CounterChecker.Violation;
import io.trivet.benchmark.faults.FaultRound.Times;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/** Formats the result as JSON. Start times count from the beginning of the round. */
final class JsonReport {
    private JsonReport() {}

    static JsonObject of(FaultTarget target, AvailabilityOptions options, AvailabilityResult result) {
        AvailabilityOptions.Phases phases = options.phases();
        return new JsonObject()
                .put("store", target.title())
                .put(
                        "entry_points",
                        array(
                                target.entryPoints(),
                                entryPoint -> new JsonObject()
                                        .put("name", entryPoint.name())
                                        .put("port", entryPoint.port())))
                .put("clients_per_node", options.clients())
                .put("keys_per_client", options.keys())
                .put("transfers", options.transfers())
                .put("pause_ms", options.pause().toMillis())
                .put("timeout_ms", options.timeout().toMillis())
                .put("seconds_before", phases.before().toSeconds())
                .put("seconds_during", phases.during().toSeconds())
                .put("seconds_after", phases.after().toSeconds())
                .put("rounds", array(result.rounds(), JsonReport::round))
                .put("summaries", array(result.summaries(), JsonReport::summary))
                .put("reads", result.reads())
                .put("writes_acknowledged", result.acknowledgedWrites())
                .put("writes_unknown", result.unknownWrites())
                .put("keys", result.keys())
                .put("unreadable_keys", result.unreadableKeys())
                .put("violations", array(result.violations(), Violation::toString))
                .put("passed", result.passed());
    }

    private static <T> JsonArray array(List<T> all, Function<T, Object> json) {
        JsonArray array = new JsonArray();
        all.forEach(each -> array.add(json.apply(each)));
        return array;
    }

    private static JsonObject round(FaultRound round) {
        Times times = round.times();
        return new JsonObject()
                .put("fault", round.fault())
                .put("kind", round.kind())
                .put("void", round.faultWindow().isVoid())
                .put("baseline_void", round.baseline().isVoid())
                .put("seconds", times.seconds())
                .put("injected_in_second", times.second(times.injected()))
                .put("repaired_in_second", times.second(times.repaired()))
                .put("fault_window", stats(round.faultWindow().stats(), times))
                .put("baseline", stats(round.baseline().stats(), times))
                .put("slow_disk_syncs", array(round.slowDisk(), span -> slow(span, times)))
                .put("clients", array(round.timelines(), timeline -> timeline(timeline, times)));
    }

    private static JsonObject slow(TimeSpan span, Times times) {
        return new JsonObject()
                .put("start_ms", TextReport.millis(span.from() - times.origin()))
                .put("duration_ms", TextReport.millis(span.length()));
    }

    private static JsonObject timeline(ClientTimeline timeline, Times times) {
        return new JsonObject()
                .put("client", timeline.client())
                .put("entry_point", timeline.entryPoint().name())
                .put("strip", timeline.strip(times.seconds(), timeline.successRate(times.baseline())))
                .put("offline", timeline.isOffline(times.fault()))
                .put("fault_window", stats(timeline.stats(times.fault()), times))
                .put("baseline", stats(timeline.stats(times.baseline()), times));
    }

    private static JsonObject stats(Stats stats, Times times) {
        JsonObject json = new JsonObject()
                .put("client_seconds", stats.seconds())
                .put("failed_seconds", stats.failedSeconds())
                .put("longest_gap_ms", TextReport.millis(stats.longestGapNanos()));
        stats.gap().ifPresent(gap -> json.put("longest_gap_start_ms", TextReport.millis(gap.from() - times.origin())));
        return json;
    }

    private static JsonObject summary(Summary summary) {
        return new JsonObject()
                .put("kind", summary.kind())
                .put("windows", summary.windows())
                .put("void", summary.voidWindows())
                .put("client_seconds", summary.seconds())
                .put("failed_seconds", summary.failedSeconds())
                .put("longest_gap_median_ms", TextReport.millis(summary.medianGapNanos()))
                .put("longest_gap_worst_ms", TextReport.millis(summary.worstGapNanos()));
    }
}
