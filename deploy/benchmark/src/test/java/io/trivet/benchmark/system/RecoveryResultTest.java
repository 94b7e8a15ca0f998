package io.trivet.benchmark.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.benchmark.load.TimedOperation;
import java.util.List;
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
    void latencyCountsFromWhenItWasDue() {
        Interval interval = of(1, 1_000, done(0, 0, 10), done(0, 5, 25), done(0, 8, 26));
        assertEquals(18, interval.sample().latencies().percentileMillis(50));
        assertEquals(20, interval.sample().latencies().percentileMillis(100));
        assertEquals(3, interval.sample().rate());
    }

    @Test
    void whatWasDueBeforeOrAfterwardsBelongsToOthers() {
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
    void aSuccessCountsWhenItComes() {
        assertEquals(1, of(1, 2_000, done(0, 0, 1_200)).lostClientSeconds());
    }

    @Test
    void theLastSecondReachesBeyondTheEnd() {
        assertEquals(0, of(1, 1_100, done(0, 0, 10), done(0, 1_300, 1_400)).lostClientSeconds());
        assertEquals(1, of(1, 1_100, done(0, 0, 10)).lostClientSeconds());
    }
}
