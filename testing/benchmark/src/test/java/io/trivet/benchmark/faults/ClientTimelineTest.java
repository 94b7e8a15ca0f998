package io.trivet.benchmark.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.benchmark.faults.ClientTimeline.Stats;
import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** Tests how the failed seconds and gaps of one client are counted. */
class ClientTimelineTest {
    private static final long ORIGIN = -5_000_000_000L;
    private static final EntryPoint PORT = new EntryPoint("w1", 1);

    private final RoundRecorder recorder = new RoundRecorder(ORIGIN, Map.of("w1a", PORT));

    private static long at(double second) {
        return ORIGIN + Math.round(second * 1e9);
    }

    private static TimeSpan span(double from, double until) {
        return new TimeSpan(at(from), at(until));
    }

    private void successes(double... when) {
        DoubleStream.of(when).forEach(second -> recorder.succeeded("w1a", at(second)));
    }

    private ClientTimeline timeline() {
        return recorder.timelines().get(0);
    }

    private static void assertStats(int seconds, int without, int gapMillis, Stats stats) {
        assertEquals(seconds, stats.seconds());
        assertEquals(without, stats.failedSeconds());
        assertEquals(gapMillis * 1_000_000L, stats.longestGapNanos());
    }

    @Test
    void aGapIsTheTimeBetweenTwoSuccesses() {
        successes(0.5, 1.0, 1.7, 2.2, 2.9);
        assertStats(3, 0, 700, timeline().stats(span(0, 3)));
        assertEquals(Optional.of(span(1.0, 1.7)), timeline().stats(span(0, 3)).gap());
    }

    @Test
    void aGapThatBeganBeforeTheWindowIsCountedFromItsBeginning() {
        successes(0.9, 1.6, 1.9);
        assertStats(1, 0, 700, timeline().stats(span(1.5, 2)));
    }

    @Test
    void anOpenGapEndsWithTheWindow() {
        successes(0.5, 1.1);
        assertStats(2, 0, 900, timeline().stats(span(0, 2)));
    }

    @Test
    void aSecondWithoutASuccessIsFound() {
        successes(0.5, 1.9, 3.1);
        assertStats(4, 1, 1_400, timeline().stats(span(0, 4)));
    }

    @Test
    void aLongGapNeedNotCoverAWholeSecond() {
        successes(0.2, 1.0, 2.9, 3.0, 3.5);
        assertStats(4, 0, 1_900, timeline().stats(span(0, 4)));
    }

    @Test
    void aSecondBelongsToTheWindowThatBeginsInIt() {
        successes(0.5, 1.5, 2.5, 3.5);
        assertEquals(1, timeline().stats(span(0, 1.2)).seconds());
        assertEquals(3, timeline().stats(span(1.2, 4)).seconds());
    }

    @Test
    void offlineTimeDoesNotCount() {
        successes(0.5, 1.5, 2.1);
        recorder.markOffline(PORT, at(2.2));
        recorder.markOnline(PORT, at(4.1));
        successes(4.2, 5.1, 5.9);
        assertStats(3, 0, 1_000, timeline().stats(span(0, 6)));
    }

    @Test
    void offlineTimeSplitsAGap() {
        successes(0.5);
        recorder.markOffline(PORT, at(1.2));
        recorder.markOnline(PORT, at(4));
        successes(4.6, 4.9);
        assertStats(2, 0, 700, timeline().stats(span(0, 5)));
    }

    @Test
    void offlineTimeCanLastUntilTheEnd() {
        successes(0.5);
        recorder.markOffline(PORT, at(1));
        assertStats(1, 0, 500, timeline().stats(span(0, 6)));
    }

    @Test
    void hasNoGapIfOfflineThroughout() {
        successes(0.5);
        recorder.markOffline(PORT, at(1));
        assertEquals(new Stats(0, 0, Optional.empty()), timeline().stats(span(1, 6)));
        assertEquals(0, timeline().stats(span(1, 6)).longestGapNanos());
    }

    @Test
    void theStripHasACharacterForEachSecond() {
        successes(0.1, 0.2, 0.3, 0.4, 1.1, 1.2, 1.3, 1.4, 2.1);
        recorder.markOffline(PORT, at(4));
        recorder.markOnline(PORT, at(5.5));
        successes(5.6, 5.7);
        recorder.violated("w1a", at(6.5));
        assertEquals("##+.x#!", timeline().strip(7, timeline().successRate(span(0, 2))));
    }

    @Test
    void ignoresOtherNodesGoingOffline() {
        recorder.markOffline(new EntryPoint("w2", 2), at(1));
        assertEquals(List.of(), timeline().offline());
    }
}
