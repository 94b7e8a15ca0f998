package io.trivet.benchmark.report;

import io.trivet.benchmark.system.Interval;
import io.trivet.benchmark.system.RecoveryResult;
import io.trivet.benchmark.system.TimelineSecond;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How a lost worker was got over, in words. */
record RecoveryRows(RecoveryResult recovery) {
    private static final List<String> HEADERS =
            List.of("", "seconds", "per s", "p50 ms", "p99 ms", "p99.9 ms", "errors", "lost c-s");

    String title() {
        return "One worker of %d lost for good, with %,d rows; %s"
                .formatted(
                        recovery.lostWorker().clusterSize(),
                        recovery.lostWorker().rows(),
                        recovery.lostWorker().data());
    }

    /** Sentences of their own. */
    List<String> summary() {
        return List.of(
                "maximum %,.0f per s of half gets, half puts; asked for: %,.0f"
                        .formatted(recovery.maxRate(), recovery.targetRate()),
                "declared down after %.1f s"
                        .formatted(recovery.untilDown().sample().seconds()),
                "three copies of all %.1f s after that: %,d rows, %,.0f per s"
                        .formatted(recovery.seconds(), recovery.lostWorker().copiedRows(), recovery.rowsPerSecond()),
                "lost c-s: client-seconds without a success");
    }

    /** The heads first. */
    Stream<List<String>> phases() {
        return Stream.of(
                HEADERS,
                row("before", recovery.before()),
                row("until down", recovery.untilDown()),
                row("healing", recovery.recovering()));
    }

    /** The seconds since the loss; the heads first. */
    Stream<List<String>> timeline() {
        List<TimelineSecond> all = recovery.timeline();
        return Stream.concat(
                Stream.of(List.of("second", "p50 ms", "p99 ms", "slowest ms", "errors", "lost c-s", "too few copies")),
                IntStream.range(0, all.size()).mapToObj(second -> row(second + 1, all.get(second))));
    }

    private static List<String> row(int second, TimelineSecond entry) {
        Interval interval = entry.interval();
        return List.of(
                "%d".formatted(second),
                millis(interval, 50),
                millis(interval, 99),
                millis(interval, 100),
                "%,d".formatted(interval.sample().errors()),
                "%,d".formatted(interval.lostClientSeconds()),
                "%,d".formatted(entry.underReplicated()));
    }

    private static List<String> row(String name, Interval interval) {
        return List.of(
                name,
                "%.1f".formatted(interval.sample().seconds()),
                "%,.0f".formatted(interval.sample().rate()),
                millis(interval, 50),
                millis(interval, 99),
                millis(interval, 99.9),
                "%,d".formatted(interval.sample().errors()),
                "%,d".formatted(interval.lostClientSeconds()));
    }

    private static String millis(Interval interval, double percentile) {
        return "%,.2f".formatted(interval.sample().latencies().percentileMillis(percentile));
    }
}
