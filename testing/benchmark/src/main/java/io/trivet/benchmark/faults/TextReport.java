package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.AvailabilityResult.Summary;
import io.trivet.benchmark.faults.ClientTimeline.Stats;
import io.trivet.benchmark.faults.FaultRound.Times;
import io.trivet.local.tools.Terminal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints the setup, the rounds and the result to the terminal. */
final class TextReport {
    private static final String CURSOR_UP = "\033[%dA";
    private static final String ERASE_REST_OF_LINE = "\033[K";
    private static final int MAX_LISTED_VIOLATIONS = 20;

    private static final int MAX_LISTED_SYNCS = 3;
    private static final String ROW = "  %-6s %s  %s";

    private final Terminal terminal;
    private int linesToOverwrite;

    TextReport(Terminal terminal) {
        this.terminal = terminal;
    }

    void println(String line) {
        terminal.println(line);
        linesToOverwrite = 0;
    }

    void printSetup(FaultTarget target, AvailabilityOptions options) {
        AvailabilityOptions.Phases phases = options.phases();
        println(target.title());
        println("%d clients per node with %d keys each. They read, increment and wait %d ms. Timeout: %d ms."
                .formatted(
                        options.clients(),
                        options.keys(),
                        options.pause().toMillis(),
                        options.timeout().toMillis()));
        if (options.transfers()) {
            println("Each increment is a transaction with a transfer between shared accounts. Reads do not count.");
        }
        if (options.lists()) {
            println("Each read is a list.");
        }
        println("Each round: %d s before the fault, %d s with it, %d s after the repair."
                .formatted(
                        phases.before().toSeconds(),
                        phases.during().toSeconds(),
                        phases.after().toSeconds()));
        println("One row per client, one character per second:");
        println("  # normal   + under half the normal rate   . no success   x own node offline   ! wrong data");
    }

    boolean canRedraw() {
        return terminal.interactive();
    }

    /** On an interactive terminal, replaces the previous drawing of the same round. */
    void draw(FaultRound round) {
        if (linesToOverwrite > 0) {
            terminal.print(CURSOR_UP.formatted(linesToOverwrite));
        }
        List<String> lines = render(round);
        lines.forEach(line -> terminal.println(canRedraw() ? Terminal.unwrapped(line + ERASE_REST_OF_LINE) : line));
        linesToOverwrite = canRedraw() ? lines.size() : 0;
    }

    static List<String> render(FaultRound round) {
        int seconds = round.times().seconds();
        List<String> lines = new ArrayList<>();
        lines.add(ROW.formatted("", ruler(seconds), "seconds"));
        lines.add(ROW.formatted("", marks(round.times()), "v: " + round.fault() + ", ^: repair"));
        round.timelines().forEach(timeline -> lines.add(line(timeline, round.times())));
        if (!round.stalls().isEmpty()) {
            lines.add(ROW.formatted("", spans(round.stalls(), 's', round.times()), "s: this program stalled"));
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

    private static String marks(Times times) {
        return IntStream.range(0, times.seconds())
                .mapToObj(second -> second == times.second(times.injected())
                        ? "v"
                        : second == times.second(times.repaired()) ? "^" : " ")
                .collect(Collectors.joining());
    }

    private static String line(ClientTimeline timeline, Times times) {
        double normalRate = timeline.successRate(times.baseline());
        return ROW.formatted(
                timeline.client(), timeline.strip(times.seconds(), normalRate), describeGap(timeline, times));
    }

    private static String describeGap(ClientTimeline timeline, Times times) {
        Stats stats = timeline.stats(times.fault());
        return stats.gap()
                .map(gap -> "longest gap %4d ms at %4.1f s%s%s"
                        .formatted(
                                millis(gap.length()),
                                (gap.from() - times.origin()) / (double) ClientTimeline.NANOS_PER_SECOND,
                                stats.failedSeconds() > 0 ? ", " + stats.failedSeconds() + " s without a success" : "",
                                timeline.isOffline(times.fault()) ? ", not counting offline time" : ""))
                .orElse("offline throughout");
    }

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

    private static String spans(List<TimeSpan> spans, char mark, Times times) {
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

    void printResult(AvailabilityResult result) {
        printSummaries(result.summaries());
        println("  " + result.describeOperations());
        result.violations().stream().limit(MAX_LISTED_VIOLATIONS).forEach(violation -> println("  " + violation));
    }

    void printSummaries(List<Summary> summaries) {
        println("%n  %-18s %7s %5s %15s %8s   %s"
                .formatted("", "rounds", "void", "client-seconds", "failed", "longest gap: median, worst"));
        summaries.forEach(summary -> println("  %-18s %7d %5d %,15d %8d   %6d ms %6d ms"
                .formatted(
                        summary.kind(),
                        summary.windows(),
                        summary.voidWindows(),
                        summary.seconds(),
                        summary.failedSeconds(),
                        millis(summary.medianGapNanos()),
                        millis(summary.worstGapNanos()))));
        println("  A client-second is one second of one client. It has failed if no request succeeded.");
        println("  A round is void if this machine stalled. Median and worst compare the rounds' longest gaps.");
    }
}
