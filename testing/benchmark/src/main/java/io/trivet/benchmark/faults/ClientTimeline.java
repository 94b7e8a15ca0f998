package io.trivet.benchmark.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The events of one client during a round. Times are in nanoseconds, and all lists are in chronological order.
 *
 * @param origin the start of the round's first second
 * @param offline the periods in which the client's own node was down, so that no success was expected
 */
record ClientTimeline(String client, long origin, List<Long> successes, List<Long> violations, List<TimeSpan> offline) {

    static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    TimeSpan second(int number) {
        return new TimeSpan(origin + number * NANOS_PER_SECOND, origin + (number + 1) * NANOS_PER_SECOND);
    }

    /** Returns the window's seconds, including the one in which it starts and excluding the one in which it ends. */
    IntStream seconds(TimeSpan window) {
        long first = Math.floorDiv(window.from() - origin, NANOS_PER_SECOND);
        long last = Math.floorDiv(window.until() - origin, NANOS_PER_SECOND);
        return IntStream.range(Math.toIntExact(first), Math.toIntExact(last));
    }

    int successesIn(int second) {
        TimeSpan span = second(second);
        return count(successes, span);
    }

    private static int count(List<Long> times, TimeSpan span) {
        return (int) times.stream()
                .filter(time -> span.from() <= time && time < span.until())
                .count();
    }

    boolean isOffline(TimeSpan span) {
        return offline.stream().anyMatch(span::overlaps);
    }

    /** Ignores the time in which the client's node was offline. */
    Stats stats(TimeSpan window) {
        int[] counted =
                seconds(window).filter(second -> !isOffline(second(second))).toArray();
        int failedSeconds = (int)
                IntStream.of(counted).filter(second -> successesIn(second) == 0).count();
        return new Stats(counted.length, failedSeconds, longestGap(window));
    }

    private Optional<TimeSpan> longestGap(TimeSpan window) {
        return onlineSpans(window).stream().flatMap(this::gapsIn).max(Comparator.comparingLong(TimeSpan::length));
    }

    private List<TimeSpan> onlineSpans(TimeSpan window) {
        List<TimeSpan> pieces = new ArrayList<>();
        long from = window.from();
        for (TimeSpan span : offline) {
            if (span.overlaps(window)) {
                pieces.add(new TimeSpan(from, Math.max(from, span.from())));
                from = span.until();
            }
        }
        pieces.add(new TimeSpan(from, window.until()));
        return pieces.stream().filter(piece -> piece.length() > 0).toList();
    }

    /** The first gap may start before the span. The last gap is cut off at the span's end. */
    private Stream<TimeSpan> gapsIn(TimeSpan piece) {
        long before = gapStart(piece.from());
        List<TimeSpan> gaps = new ArrayList<>();
        for (long success : successes) {
            if (success > before && success <= piece.until()) {
                gaps.add(new TimeSpan(before, success));
                before = success;
            }
        }
        gaps.add(new TimeSpan(before, piece.until()));
        return gaps.stream();
    }

    /** Returns the last success up to this time, or the moment when the node came online if that is later. */
    private long gapStart(long time) {
        return LongStream.concat(
                        LongStream.of(origin),
                        LongStream.concat(
                                successes.stream().mapToLong(Long::longValue),
                                offline.stream().mapToLong(TimeSpan::until)))
                .filter(each -> each <= time)
                .max()
                .orElse(time);
    }

    /** Draws one character per second. {@link TextReport} prints the legend. */
    String strip(int seconds, double normalRate) {
        StringBuilder text = new StringBuilder();
        IntStream.range(0, seconds).forEach(second -> text.append(character(second, normalRate)));
        return text.toString();
    }

    private char character(int second, double normalRate) {
        int count = successesIn(second);
        if (count(violations, second(second)) > 0) {
            return '!';
        }
        if (count == 0) {
            return isOffline(second(second)) ? 'x' : '.';
        }
        return count >= normalRate / 2 ? '#' : '+';
    }

    /** Returns the average number of successes per second. */
    double successRate(TimeSpan window) {
        return seconds(window).map(this::successesIn).average().orElse(0);
    }

    /**
     * The availability that one or more clients saw in a window.
     *
     * @param seconds the counted seconds, summed over all clients
     * @param failedSeconds the counted seconds without a success
     * @param gap the longest time between two successes of one client; empty if all nodes were offline throughout
     */
    record Stats(int seconds, int failedSeconds, Optional<TimeSpan> gap) {
        static Stats of(List<Stats> all) {
            return new Stats(
                    all.stream().mapToInt(Stats::seconds).sum(),
                    all.stream().mapToInt(Stats::failedSeconds).sum(),
                    all.stream().flatMap(each -> each.gap().stream()).max(Comparator.comparingLong(TimeSpan::length)));
        }

        long longestGapNanos() {
            return gap.map(TimeSpan::length).orElse(0L);
        }
    }
}
