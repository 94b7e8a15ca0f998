package io.trivet.benchmark.system;

import io.trivet.benchmark.load.TimedOperation;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One of the seconds after the loss: a figure for all of them hides what they were like.
 *
 * @param underReplicated partitions that were known to have too few copies at its end
 */
public record TimelineSecond(Interval interval, int underReplicated) {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /**
     * One after the other, until everything was there again.
     *
     * @param underReplicated partitions, by when it was seen
     */
    static List<TimelineSecond> timeline(
            List<TimedOperation> operations,
            int clients,
            long fromNanos,
            long untilNanos,
            NavigableMap<Long, Integer> underReplicated) {
        int seconds = (int) ((untilNanos - fromNanos + NANOS_PER_SECOND - 1) / NANOS_PER_SECOND);
        return IntStream.range(0, seconds)
                .mapToLong(second -> fromNanos + second * NANOS_PER_SECOND)
                .mapToObj(from -> new TimelineSecond(
                        Interval.of(operations, clients, from, from + NANOS_PER_SECOND),
                        Optional.ofNullable(underReplicated.floorEntry(from + NANOS_PER_SECOND))
                                .map(Map.Entry::getValue)
                                .orElse(0)))
                .toList();
    }
}
