package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.ClientTimeline.Stats;
import io.trivet.benchmark.faults.CounterChecker.Violation;
import io.trivet.benchmark.faults.FaultRound.Window;
import io.trivet.benchmark.report.BenchmarkResults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rounds, operation counts and verdict of a whole run.
 *
 * @param unreadableKeys the number of keys that the final check could not read
 * @param unknownWrites the number of writes with an unknown outcome
 */
record AvailabilityResult(
        List<FaultRound> rounds,
        List<Violation> violations,
        int keys,
        int unreadableKeys,
        int reads,
        int acknowledgedWrites,
        int unknownWrites) {
    static AvailabilityResult of(List<FaultRound> rounds, LoadGenerator load, int unreadableKeys) {
        return new AvailabilityResult(
                rounds,
                load.violations(),
                load.keyCount(),
                unreadableKeys,
                load.count(CounterChecker::reads),
                load.count(CounterChecker::acknowledged),
                load.count(CounterChecker::unknownWrites));
    }

    List<Summary> summaries() {
        return Summary.of(rounds);
    }

    boolean passed() {
        return isMeasured() && hasNoFailures();
    }

    /** Whether the run found no failure, but stalls of the machine made every round void. */
    boolean isInconclusive() {
        return !isMeasured() && hasNoFailures();
    }

    /** A stall can hide successes but cannot create them, so a void window without failed seconds still counts. */
    private boolean isMeasured() {
        return rounds.stream()
                .map(FaultRound::faultWindow)
                .anyMatch(window -> !window.isVoid() || window.stats().failedSeconds() == 0);
    }

    private boolean hasNoFailures() {
        return violations.isEmpty()
                && unreadableKeys == 0
                && summaries().stream().allMatch(summary -> summary.failedSeconds() == 0);
    }

    long count(Violation.Kind kind) {
        return violations.stream().filter(each -> each.kind() == kind).count();
    }

    String describeOperations() {
        return ("%,d reads and %,d acknowledged writes on %d keys, plus %d with an unknown outcome."
                                + " Violations: %d stale, %d lost, %d wrong")
                        .formatted(
                                reads,
                                acknowledgedWrites,
                                keys,
                                unknownWrites,
                                count(Violation.Kind.STALE),
                                count(Violation.Kind.LOST),
                                count(Violation.Kind.WRONG))
                + (unreadableKeys == 0 ? "." : "; " + unreadableKeys + " keys could not be read at the end.");
    }

    /**
     * Totals for one kind of window, leaving out void windows. The median and the worst gap refer to each window's
     * longest gap.
     */
    record Summary(
            String kind,
            int windows,
            int voidWindows,
            int seconds,
            int failedSeconds,
            long medianGapNanos,
            long worstGapNanos) {
        static final String BASELINE = "no fault";
        static final String ALL_FAULTS = "all faults";

        static Summary of(String kind, List<Window> all) {
            List<Stats> counted = all.stream()
                    .filter(window -> !window.isVoid())
                    .map(Window::stats)
                    .toList();
            double[] gaps = counted.stream().mapToDouble(Stats::longestGapNanos).toArray();
            Stats total = Stats.of(counted);
            return new Summary(
                    kind,
                    counted.size(),
                    all.size() - counted.size(),
                    total.seconds(),
                    total.failedSeconds(),
                    (long) BenchmarkResults.median(gaps),
                    total.longestGapNanos());
        }

        /** Returns a summary for each kind of fault, one for all faults and one for the baseline. */
        static List<Summary> of(List<FaultRound> rounds) {
            Map<String, List<Window>> byKind = new LinkedHashMap<>();
            rounds.forEach(round -> byKind.computeIfAbsent(round.kind(), created -> new ArrayList<>())
                    .add(round.faultWindow()));
            List<Summary> summaries = new ArrayList<>();
            byKind.forEach((kind, windows) -> summaries.add(of(kind, windows)));
            summaries.add(
                    of(ALL_FAULTS, rounds.stream().map(FaultRound::faultWindow).toList()));
            summaries.add(of(BASELINE, rounds.stream().map(FaultRound::baseline).toList()));
            return summaries;
        }
    }
}
