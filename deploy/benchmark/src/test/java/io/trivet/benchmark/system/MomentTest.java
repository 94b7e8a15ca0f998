package io.trivet.benchmark.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.benchmark.load.TimedOperation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MomentTest {
    private static final long MILLI = 1_000_000;
    private static final long LOST = 7_000 * MILLI;

    private static TimedOperation done(long dueMillis, long endedMillis) {
        return new TimedOperation(0, LOST + dueMillis * MILLI, LOST + endedMillis * MILLI, true);
    }

    @Test
    void eachSecondHasWhatWasDueInItAndWhatWasKnownToBeUnderReplicatedAtItsEnd() {
        List<TimelineSecond> timeline = TimelineSecond.timeline(
                List.of(done(0, 900), done(1_000, 1_020), done(2_100, 2_101)),
                1,
                LOST,
                LOST + 2_200 * MILLI,
                new TreeMap<>(Map.of(LOST + 1_500 * MILLI, 96, LOST + 1_900 * MILLI, 90, LOST + 2_200 * MILLI, 0)));
        assertEquals(
                List.of(900.0, 20.0, 1.0),
                timeline.stream()
                        .map(each -> each.interval().sample().latencies().percentileMillis(100))
                        .toList());
        assertEquals(
                List.of(0, 90, 0),
                timeline.stream().map(TimelineSecond::underReplicated).toList());
    }
}
