package io.trivet.benchmark.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.benchmark.load.PacedLoad.TimedOperation;
import io.trivet.benchmark.system.RecoveryResult.Interval;
import io.trivet.benchmark.system.RecoveryResult.TimelineSecond;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RecoveryResultTest {
    private static final long MILLI = 1_000_000;
    private static final long FROM = 5_000 * MILLI;

    private static TimedOperation done(int client, long dueMillis, long endedMillis) {
        return new TimedOperation(client, FROM + dueMillis * MILLI, FROM + endedMillis * MILLI, true);
    }

    private static TimedOperation failed(int client, long dueMillis, long endedMillis) {
        return new TimedOperation(client, FROM + dueMillis * MILLI, FROM + endedMillis * MILLI, false);
    }

    private static Interval of(int clients, long millis, TimedOperation... all) {
        return Interval.of(List.of(all), clients, FROM, FROM + millis * MILLI);
    }

    @Test
    void latencyCountsFromTheDueTime() {
        Interval interval = of(1, 1_000, done(0, 0, 10), done(0, 5, 25), done(0, 8, 26));
        assertEquals(18, interval.sample().latencies().percentileMillis(50));
        assertEquals(20, interval.sample().latencies().percentileMillis(100));
        assertEquals(3, interval.sample().rate());
    }

    @Test
    void excludesOperationsDueOutsideTheInterval() {
        Interval interval = of(1, 1_000, done(0, -1, 10), done(0, 999, 1_400), done(0, 1_000, 1_001));
        assertEquals(1, interval.sample().operations());
        assertEquals(401, interval.sample().latencies().percentileMillis(100));
    }

    @Test
    void errorsAreCountedAndHaveNoLatency() {
        Interval interval = of(1, 1_000, done(0, 0, 10), failed(0, 100, 900));
        assertEquals(1, interval.sample().errors());
        assertEquals(10, interval.sample().latencies().percentileMillis(100));
    }

    @Test
    void aSecondWithoutASuccessIsLostForThatClient() {
        Interval interval =
                of(2, 2_000, done(0, 0, 10), done(0, 1_500, 1_510), done(1, 0, 10), failed(1, 1_500, 1_510));
        assertEquals(1, interval.lostClientSeconds());
    }

    @Test
    void successCountsInTheSecondOfItsResponse() {
        assertEquals(1, of(1, 2_000, done(0, 0, 1_200)).lostClientSeconds());
    }

    @Test
    void theLastSecondReachesBeyondTheEnd() {
        assertEquals(0, of(1, 1_100, done(0, 0, 10), done(0, 1_300, 1_400)).lostClientSeconds());
        assertEquals(1, of(1, 1_100, done(0, 0, 10)).lostClientSeconds());
    }

    @Test
    void timelineReportsLatencyAndUnderReplicationPerSecond() {
        List<TimelineSecond> timeline = TimelineSecond.timeline(
                List.of(done(0, 0, 900), done(0, 1_000, 1_020), done(0, 2_100, 2_101)),
                1,
                FROM,
                FROM + 2_200 * MILLI,
                new TreeMap<>(Map.of(FROM + 1_500 * MILLI, 96, FROM + 1_900 * MILLI, 90, FROM + 2_200 * MILLI, 0)));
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
