package io.trivet.deploy.availability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A round and its sums for people. */
final class TextReport {
    static final List<String> LEGEND = List.of(
            "A character for each client and second: # successes   + less than half of the usual   . none",
            "                                        x entry point away   ! something that must not be");

    private static final int MAX_LISTED_SYNCS = 3;
    private static final String ROW = "  %-6s %s  %s";

    private TextReport() {}

    static List<String> of(FaultRound round) {
        int seconds = round.times().seconds();
        List<String> lines = new ArrayList<>();
        lines.add(ROW.formatted("", ruler(seconds), "seconds"));
        lines.add(ROW.formatted("", marks(round.times()), "v: " + round.fault() + ", ^: mended"));
        round.timelines().forEach(timeline -> lines.add(line(timeline, round.times())));
        if (!round.stalls().isEmpty()) {
            lines.add(ROW.formatted("", spans(round.stalls(), 's', round.times()), "s: stalled"));
        }
        if (!round.slowDisk().isEmpty()) {
            lines.add(ROW.formatted("", spans(round.slowDisk(), 'd', round.times()), slowDisk(round)));
        }
        return lines;
    }

    private static String ruler(int seconds) {
        return IntStream.range(0, seconds)
                .mapToObj(second -> second % 10 == 0 ? "" + second / 10 % 10 : second % 5 == 0 ? "+" : "-")
                .collect(Collectors.joining());
    }

    private static String marks(FaultRound.Times times) {
        return IntStream.range(0, times.seconds())
                .mapToObj(second -> second == times.second(times.injected())
                        ? "v"
                        : second == times.second(times.repaired()) ? "^" : " ")
                .collect(Collectors.joining());
    }

    private static String line(ClientTimeline timeline, FaultRound.Times times) {
        double normalRate = timeline.successRate(times.baseline());
        return ROW.formatted(
                timeline.client(), timeline.strip(times.seconds(), normalRate), describeGap(timeline, times));
    }

    private static String describeGap(ClientTimeline timeline, FaultRound.Times times) {
        ClientTimeline.Stats stats = timeline.stats(times.fault());
        return stats.gap()
                .map(gap -> "longest gap %4d ms at %4.1f s%s%s"
                        .formatted(
                                millis(gap.length()),
                                (gap.from() - times.origin()) / (double) ClientTimeline.NANOS_PER_SECOND,
                                stats.failedSeconds() > 0 ? ", " + stats.failedSeconds() + " s without" : "",
                                timeline.isOffline(times.fault()) ? ", but for the time away" : ""))
                .orElse("away all the time");
    }

    /** The longest first. */
    private static String slowDisk(FaultRound round) {
        return "d: disk slow, "
                + round.slowDisk().stream()
                        .sorted(Comparator.comparingLong(TimeSpan::length).reversed())
                        .limit(MAX_LISTED_SYNCS)
                        .map(span -> "%d ms at %.1f s"
                                .formatted(
                                        millis(span.length()),
                                        (span.from() - round.times().origin())
                                                / (double) ClientTimeline.NANOS_PER_SECOND))
                        .collect(Collectors.joining(", "));
    }

    private static String spans(List<TimeSpan> spans, char mark, FaultRound.Times times) {
        return IntStream.range(0, times.seconds())
                .mapToObj(second -> new TimeSpan(
                        times.origin() + second * ClientTimeline.NANOS_PER_SECOND,
                        times.origin() + (second + 1) * ClientTimeline.NANOS_PER_SECOND))
                .map(span -> spans.stream().anyMatch(span::overlaps) ? Character.toString(mark) : " ")
                .collect(Collectors.joining());
    }

    static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    // ---------------------------------------------------------------- sums

    static List<String> of(List<AvailabilityResult.Summary> summaries) {
        List<String> lines = new ArrayList<>();
        lines.add("  %-18s %7s %5s %15s %8s   %s"
                .formatted("", "windows", "void", "client-seconds", "without", "longest gap: median, worst"));
        summaries.forEach(summary -> lines.add("  %-18s %7d %5d %,15d %8d   %6d ms %6d ms"
                .formatted(
                        summary.kind(),
                        summary.windows(),
                        summary.voidWindows(),
                        summary.seconds(),
                        summary.failedSeconds(),
                        millis(summary.medianGapNanos()),
                        millis(summary.worstGapNanos()))));
        return lines;
    }
}
