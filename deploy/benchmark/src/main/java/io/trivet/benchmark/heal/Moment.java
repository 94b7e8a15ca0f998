package io.trivet.benchmark.heal;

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
public record Moment(Stretch stretch, int underReplicated) {
    private static final long SECOND = 1_000_000_000;

    /**
     * One after the other, until everything was there again.
     *
     * @param underReplicated partitions, by when it was seen
     */
    static List<Moment> course(
            List<Operation> all, int clients, long lost, long whole, NavigableMap<Long, Integer> underReplicated) {
        int seconds = (int) ((whole - lost + SECOND - 1) / SECOND);
        return IntStream.range(0, seconds)
                .mapToLong(second -> lost + second * SECOND)
                .mapToObj(from -> new Moment(
                        Stretch.of(all, clients, from, from + SECOND),
                        Optional.ofNullable(underReplicated.floorEntry(from + SECOND))
                                .map(Map.Entry::getValue)
                                .orElse(0)))
                .toList();
    }
}
