package io.trivet.deploy.availability;

import io.trivet.deploy.availability.FaultRound.Window;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What came of it.
 *
 * @param keys that were counted up
 * @param unreadableKeys those of them that could not be read at the end
 * @param unknownWrites writes of which the client was not told what became of them
 */
record AvailabilityResult(
        List<FaultRound> rounds,
        List<CounterChecker.Violation> violations,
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

    /** Nothing is shown to be well, nor to be wrong. */
    boolean isInconclusive() {
        return !isMeasured() && hasNoFailures();
    }

    /** A stall may hide successes, but makes none up: a void window does count where nobody went without. */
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

    long count(CounterChecker.Violation.Kind kind) {
        return violations.stream().filter(each -> each.kind() == kind).count();
    }

    String describeOperations() {
        return ("%,d reads and %,d acknowledged writes of %d keys, %d more writes of unknown outcome:"
                                + " %d stale, %d lost, %d wrong")
                        .formatted(
                                reads,
                                acknowledgedWrites,
                                keys,
                                unknownWrites,
                                count(CounterChecker.Violation.Kind.STALE),
                                count(CounterChecker.Violation.Kind.LOST),
                                count(CounterChecker.Violation.Kind.WRONG))
                + (unreadableKeys == 0 ? "." : "; " + unreadableKeys + " keys could not be read at the end.");
    }

    /**
     * Windows of one kind summed up, but for void ones.
     *
     * @param windows that count
     * @param voidWindows that do not
     * @param seconds client-seconds
     * @param failedSeconds those of them without a success
     * @param medianGapNanos of the longest gaps of the windows, in nanoseconds
     * @param worstGapNanos of them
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
            List<ClientTimeline.Stats> counted = all.stream()
                    .filter(window -> !window.isVoid())
                    .map(Window::stats)
                    .toList();
            long[] gaps = counted.stream()
                    .mapToLong(ClientTimeline.Stats::longestGapNanos)
                    .sorted()
                    .toArray();
            ClientTimeline.Stats total = ClientTimeline.Stats.of(counted);
            return new Summary(
                    kind,
                    counted.size(),
                    all.size() - counted.size(),
                    total.seconds(),
                    total.failedSeconds(),
                    median(gaps),
                    total.longestGapNanos());
        }

        private static long median(long[] sorted) {
            int half = sorted.length / 2;
            if (sorted.length == 0) {
                return 0;
            }
            return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
        }

        /** Each kind of fault, then all of them, and what there was without any. */
        static List<Summary> of(List<FaultRound> rounds) {
            Map<String, List<Window>> byKind = new LinkedHashMap<>();
            rounds.forEach(round -> byKind.computeIfAbsent(round.kind(), created -> new ArrayList<>())
                    .add(round.faultWindow()));
            List<Summary> sums = new ArrayList<>();
            byKind.forEach((kind, windows) -> sums.add(of(kind, windows)));
            sums.add(of(ALL_FAULTS, rounds.stream().map(FaultRound::faultWindow).toList()));
            sums.add(of(BASELINE, rounds.stream().map(FaultRound::baseline).toList()));
            return sums;
        }
    }
}
