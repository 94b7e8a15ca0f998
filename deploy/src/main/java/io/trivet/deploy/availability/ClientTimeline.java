package io.trivet.deploy.availability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What one client got in the course of a round.
 *
 * @param origin when its first second began; times are in nanoseconds
 * @param successes in their order
 * @param violations when it saw something that must not be
 * @param offline when its entry point was not to be expected to serve, in their order
 */
record ClientTimeline(
        String client,
        FaultTarget.EntryPoint entryPoint,
        long origin,
        List<Long> successes,
        List<Long> violations,
        List<TimeSpan> offline) {
    static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    TimeSpan second(int number) {
        return new TimeSpan(origin + number * NANOS_PER_SECOND, origin + (number + 1) * NANOS_PER_SECOND);
    }

    /** Whole seconds; one in which a window begins belongs to that window. */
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

    // ---------------------------------------------------------------- figures

    /** But for the time when its entry point was away. */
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

    /** The window without the times away. */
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

    /** From the last success before it, and to its end: what goes on then is at least that long. */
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

    /** The last thing that it had, or the moment from which on it could have something. */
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

    // ---------------------------------------------------------------- picture

    /** A character for each second. */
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

    /** How many successes it has in a second of a window. */
    double successRate(TimeSpan window) {
        return seconds(window).map(this::successesIn).average().orElse(0);
    }

    /**
     * What clients got in a window of time.
     *
     * @param seconds client-seconds that count
     * @param failedSeconds those of them that had no success
     * @param gap the longest time of any of these clients between two of its successes; none when nothing counts
     */
    record Stats(int seconds, int failedSeconds, Optional<TimeSpan> gap) {
        /** Of several clients. */
        static Stats of(List<Stats> all) {
            return new Stats(
                    all.stream().mapToInt(Stats::seconds).sum(),
                    all.stream().mapToInt(Stats::failedSeconds).sum(),
                    all.stream().flatMap(each -> each.gap().stream()).max(Comparator.comparingLong(TimeSpan::length)));
        }

        /** In nanoseconds. */
        long longestGapNanos() {
            return gap.map(TimeSpan::length).orElse(0L);
        }
    }
}
