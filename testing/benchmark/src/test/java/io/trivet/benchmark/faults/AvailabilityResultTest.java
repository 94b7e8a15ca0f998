package io.trivet.benchmark.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.faults.AvailabilityResult.Summary;
import io.trivet.benchmark.faults.CounterChecker.Violation;
import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.benchmark.faults.FaultTarget.Fault;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the summaries and the verdict, including void rounds. */
class AvailabilityResultTest {
    private static final EntryPoint PORT = new EntryPoint("w1", 1);
    private static final long MILLI = 1_000_000L;

    private static Fault fault(String kind) {
        return new Fault(kind + " w1", kind, Set.of(), () -> {}, () -> {});
    }

    /** Records six seconds with a success every 100 ms, except for one gap that starts after two seconds. */
    private static RoundRecorder recorder(long gapMillis) {
        RoundRecorder recorder = new RoundRecorder(0, Map.of("w1a", PORT));
        IntStream.rangeClosed(1, 60)
                .mapToLong(i -> i * 100L)
                .filter(time -> time <= 2_000 || time >= 2_000 + gapMillis)
                .forEach(time -> recorder.succeeded("w1a", time * MILLI));
        return recorder;
    }

    private static FaultRound round(String kind, RoundRecorder recorder) {
        Fault fault = fault(kind);
        recorder.faultInjected(fault, 2_000 * MILLI);
        recorder.repairStarted(4_000 * MILLI);
        return recorder.snapshot(fault, 6_000 * MILLI);
    }

    private static FaultRound round(String kind, long gapMillis) {
        return round(kind, recorder(gapMillis));
    }

    private static FaultRound stalled(long gapMillis, long fromMillis, long untilMillis) {
        RoundRecorder recorder = recorder(gapMillis);
        recorder.stalled(fromMillis * MILLI, untilMillis * MILLI);
        return round("pause", recorder);
    }

    private static FaultRound slowDisk(long millis) {
        RoundRecorder recorder = recorder(2_500);
        recorder.slowDisk(2_100 * MILLI, (2_100 + millis) * MILLI);
        return round("pause", recorder);
    }

    private static AvailabilityResult result(List<FaultRound> rounds, List<Violation> violations, int unread) {
        return new AvailabilityResult(rounds, violations, 1, unread, 0, 0, 0);
    }

    @Test
    void summarizesTheLongestGapOfEachWindow() {
        List<Summary> summaries = Summary.of(List.of(round("pause", 300), round("pause", 400), round("pause", 900)));
        assertEquals(new Summary("pause", 3, 0, 12, 0, 400 * MILLI, 900 * MILLI), summaries.get(0));
    }

    @Test
    void theMedianOfAnEvenNumberIsBetweenTheTwoInTheMiddle() {
        assertEquals(
                350 * MILLI,
                Summary.of(List.of(round("pause", 300), round("pause", 400)))
                        .get(0)
                        .medianGapNanos());
    }

    @Test
    void summarizesEachKindAllFaultsAndTheBaseline() {
        List<Summary> summaries = Summary.of(List.of(round("pause", 300), round("kill", 2_500)));
        assertEquals(
                List.of("pause", "kill", Summary.ALL_FAULTS, Summary.BASELINE),
                summaries.stream().map(Summary::kind).toList());
        assertEquals(
                List.of(0, 1, 1, 0),
                summaries.stream().map(Summary::failedSeconds).toList());
        assertEquals(100 * MILLI, summaries.get(3).worstGapNanos());
        assertEquals(4, summaries.get(3).seconds());
    }

    @Test
    void aWindowInWhichThisProgramStalledIsVoidAndCounted() {
        List<FaultRound> rounds = List.of(stalled(2_500, 2_100, 2_250), round("pause", 300));
        assertEquals(
                new Summary("pause", 1, 1, 4, 0, 300 * MILLI, 300 * MILLI),
                Summary.of(rounds).get(0));
    }

    @Test
    void aStallBeforeTheFaultVoidsOnlyTheBaseline() {
        FaultRound round = stalled(300, 1_000, 1_200);
        assertTrue(round.baseline().isVoid());
        assertFalse(round.faultWindow().isVoid());
    }

    @Test
    void onlyALongDiskStallVoidsAWindow() {
        assertTrue(slowDisk(300).faultWindow().isVoid());
        assertFalse(slowDisk(300).baseline().isVoid());
        assertFalse(slowDisk(299).faultWindow().isVoid());
    }

    @Test
    void passesWithoutFailedSecondsOrViolations() {
        Violation stale = new Violation(Violation.Kind.STALE, "");
        assertTrue(result(List.of(round("pause", 300)), List.of(), 0).passed());
        assertFalse(result(List.of(round("pause", 2_500)), List.of(), 0).passed());
        assertFalse(result(List.of(round("pause", 300)), List.of(stale), 0).passed());
        assertFalse(result(List.of(round("pause", 300)), List.of(), 1).passed());
        assertFalse(result(List.of(stalled(2_500, 2_100, 2_250)), List.of(), 0).passed());
        assertTrue(result(List.of(stalled(300, 2_100, 2_250)), List.of(), 0).passed());
    }

    @Test
    void voidRoundsAreInconclusiveUnlessDataIsWrong() {
        Violation stale = new Violation(Violation.Kind.STALE, "");
        List<FaultRound> allVoid = List.of(stalled(2_500, 2_100, 2_250));
        assertTrue(result(allVoid, List.of(), 0).isInconclusive());
        assertFalse(result(allVoid, List.of(stale), 0).isInconclusive());
        assertFalse(result(allVoid, List.of(), 1).isInconclusive());
        assertFalse(result(List.of(round("pause", 300)), List.of(), 0).isInconclusive());
    }

    @Test
    void aNodeIsOnlineAfterBeingReadyForASecond() {
        RoundRecorder recorder = recorder(100);
        Fault fault = new Fault("pause w1", "pause", Set.of(PORT), () -> {}, () -> {});
        recorder.faultInjected(fault, 2_000 * MILLI);
        recorder.repairStarted(3_000 * MILLI);
        recorder.readinessChecked(PORT, true, 3_000 * MILLI);
        recorder.readinessChecked(PORT, false, 3_500 * MILLI);
        recorder.readinessChecked(PORT, true, 3_600 * MILLI);
        recorder.readinessChecked(PORT, true, 4_500 * MILLI);
        recorder.readinessChecked(PORT, true, 4_600 * MILLI);
        ClientTimeline timeline =
                recorder.snapshot(fault, 6_000 * MILLI).timelines().get(0);
        assertEquals(List.of(new TimeSpan(2_000 * MILLI, 4_600 * MILLI)), timeline.offline());
    }

    @Test
    void reportsANodeThatStaysOffline() {
        RoundRecorder recorder = recorder(2_000);
        Fault fault = new Fault("kill w1", "kill", Set.of(PORT), () -> {}, () -> {});
        recorder.faultInjected(fault, 2_000 * MILLI);
        recorder.repairStarted(3_000 * MILLI);
        String line = TextReport.render(recorder.snapshot(fault, 6_000 * MILLI)).get(2);
        assertTrue(line.endsWith("  offline throughout"), line);
    }
}
