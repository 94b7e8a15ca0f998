package io.trivet.deploy.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rounds summed up: what is void, the median, the worst, and what is well. */
class AvailabilityResultTest {
    private static final FaultTarget.EntryPoint PORT = new FaultTarget.EntryPoint("w1", 1);
    private static final long MILLI = 1_000_000L;

    private static FaultTarget.Fault fault(String kind) {
        return new FaultTarget.Fault(kind + " w1", kind, Set.of(), () -> {}, () -> {});
    }

    /** Six seconds, broken after two; a success every 100 ms, but for one gap right after that. */
    private static RoundRecorder recorder(long gapMillis) {
        RoundRecorder recorder = new RoundRecorder(0, Map.of("w1a", PORT));
        IntStream.rangeClosed(1, 60)
                .mapToLong(i -> i * 100L)
                .filter(time -> time <= 2_000 || time >= 2_000 + gapMillis)
                .forEach(time -> recorder.succeeded("w1a", time * MILLI));
        return recorder;
    }

    private static FaultRound round(String kind, RoundRecorder recorder) {
        Course course = new Course(fault(kind), recorder);
        course.breaks(2_000 * MILLI);
        course.mends(4_000 * MILLI);
        return course.at(6_000 * MILLI);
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

    private static AvailabilityResult findings(
            List<FaultRound> rounds, List<CounterChecker.Violation> violations, int unread) {
        return new AvailabilityResult(rounds, violations, 1, unread, 0, 0, 0);
    }

    @Test
    void medianAndWorstAreThoseOfTheLongestGapsOfTheWindows() {
        List<AvailabilityResult.Summary> sums =
                AvailabilityResult.Summary.of(List.of(round("pause", 300), round("pause", 400), round("pause", 900)));
        assertEquals(new AvailabilityResult.Summary("pause", 3, 0, 12, 0, 400 * MILLI, 900 * MILLI), sums.get(0));
    }

    @Test
    void theMedianOfAnEvenNumberIsBetweenTheTwoInTheMiddle() {
        assertEquals(
                350 * MILLI,
                AvailabilityResult.Summary.of(List.of(round("pause", 300), round("pause", 400)))
                        .get(0)
                        .medianGapNanos());
    }

    @Test
    void kindsAreSummedUpEachAndTogetherAndBesideWhatIsThereWithoutAFault() {
        List<AvailabilityResult.Summary> sums =
                AvailabilityResult.Summary.of(List.of(round("pause", 300), round("kill", 2_500)));
        assertEquals(
                List.of("pause", "kill", AvailabilityResult.Summary.ALL_FAULTS, AvailabilityResult.Summary.BASELINE),
                sums.stream().map(AvailabilityResult.Summary::kind).toList());
        assertEquals(
                List.of(0, 1, 1, 0),
                sums.stream().map(AvailabilityResult.Summary::failedSeconds).toList());
        assertEquals(100 * MILLI, sums.get(3).worstGapNanos());
        assertEquals(4, sums.get(3).seconds());
    }

    @Test
    void aWindowInWhichThisProgramStalledIsVoidAndCounted() {
        List<FaultRound> rounds = List.of(stalled(2_500, 2_100, 2_250), round("pause", 300));
        assertEquals(
                new AvailabilityResult.Summary("pause", 1, 1, 4, 0, 300 * MILLI, 300 * MILLI),
                AvailabilityResult.Summary.of(rounds).get(0));
    }

    @Test
    void aStallBeforeTheFaultMakesTheControlVoidOnly() {
        FaultRound round = stalled(300, 1_000, 1_200);
        assertTrue(round.baseline().isVoid());
        assertFalse(round.faultWindow().isVoid());
    }

    @Test
    void aWindowInWhichTheDiskStoodStillIsVoidButNotOneInWhichItWasSlow() {
        assertTrue(slowDisk(300).faultWindow().isVoid());
        assertFalse(slowDisk(300).baseline().isVoid());
        assertFalse(slowDisk(299).faultWindow().isVoid());
    }

    @Test
    void wellIsWhatHadASuccessInEverySecondAndNoViolation() {
        CounterChecker.Violation stale = new CounterChecker.Violation(CounterChecker.Violation.Kind.STALE, "");
        assertTrue(findings(List.of(round("pause", 300)), List.of(), 0).passed());
        assertFalse(findings(List.of(round("pause", 2_500)), List.of(), 0).passed());
        assertFalse(findings(List.of(round("pause", 300)), List.of(stale), 0).passed());
        assertFalse(findings(List.of(round("pause", 300)), List.of(), 1).passed());
        assertFalse(
                findings(List.of(stalled(2_500, 2_100, 2_250)), List.of(), 0).passed());
        assertTrue(findings(List.of(stalled(300, 2_100, 2_250)), List.of(), 0).passed());
    }

    @Test
    void whereAllIsVoidNothingIsSaidButWhatMustNotBe() {
        CounterChecker.Violation stale = new CounterChecker.Violation(CounterChecker.Violation.Kind.STALE, "");
        List<FaultRound> allVoid = List.of(stalled(2_500, 2_100, 2_250));
        assertTrue(findings(allVoid, List.of(), 0).isInconclusive());
        assertFalse(findings(allVoid, List.of(stale), 0).isInconclusive());
        assertFalse(findings(allVoid, List.of(), 1).isInconclusive());
        assertFalse(findings(List.of(round("pause", 300)), List.of(), 0).isInconclusive());
    }

    @Test
    void whoIsBackMustHaveBeenReadyForASecond() {
        RoundRecorder recorder = recorder(100);
        Course course =
                new Course(new FaultTarget.Fault("pause w1", "pause", Set.of(PORT), () -> {}, () -> {}), recorder);
        course.breaks(2_000 * MILLI);
        course.mends(3_000 * MILLI);
        course.heard(PORT, true, 3_000 * MILLI);
        course.heard(PORT, false, 3_500 * MILLI);
        course.heard(PORT, true, 3_600 * MILLI);
        course.heard(PORT, true, 4_500 * MILLI);
        course.heard(PORT, true, 4_600 * MILLI);
        ClientTimeline track = course.at(6_000 * MILLI).timelines().get(0);
        assertEquals(List.of(new TimeSpan(2_000 * MILLI, 4_600 * MILLI)), track.offline());
    }

    @Test
    void whoDoesNotComeBackIsSaidToBeAway() {
        Course course =
                new Course(new FaultTarget.Fault("kill w1", "kill", Set.of(PORT), () -> {}, () -> {}), recorder(2_000));
        course.breaks(2_000 * MILLI);
        course.mends(3_000 * MILLI);
        String line = TextReport.of(course.at(6_000 * MILLI)).get(2);
        assertTrue(line.endsWith("  away all the time"), line);
    }
}
