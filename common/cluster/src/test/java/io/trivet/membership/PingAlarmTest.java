package io.trivet.membership;

import static io.trivet.membership.PingingWorkers.QUICK;
import static io.trivet.membership.PingingWorkers.SLOW_ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the {@link SlowWorkerDetector} with many more workers than each has neighbours. */
final class PingAlarmTest {
    private static final int WORKERS = 24;
    private static final int FOUND_MILLIS = 2_500;

    private final PingingWorkers workers = new PingingWorkers(WORKERS);

    private static Set<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().collect(Collectors.toSet());
    }

    private void assertFoundInTime(Set<Integer> slow) {
        IntBinaryOperator delays = (from, to) -> slow.contains(from) || slow.contains(to) ? 300 : 1;
        assertEquals(slow, workers.run(delays, FOUND_MILLIS));
    }

    @Test
    void workersPingOnlyTheirNeighboursOnceAnAlarmHasEnded() {
        workers.pings = 0;
        workers.run(QUICK, 10_000);
        assertEquals(2 * 6, workers.pings / 10.0 / WORKERS, 0.5, "a worker's pings in a second");
    }

    @Test
    void aLastingDelayRaisesOneAlarmInFiveSeconds() {
        workers.alarms = 0;
        workers.run(SLOW_ZERO, 19_000);
        assertEquals(4, workers.alarms);
    }

    /** Only the pings to that worker are delayed, so it does not raise the alarm itself. */
    @Test
    void everyWorkerInTheRingIsFoundInTime() {
        for (int slow = 0; slow < WORKERS; slow++) {
            int target = slow;
            assertEquals(Set.of(slow), workers.run((from, to) -> to == target ? 300 : 1, FOUND_MILLIS));
            workers.run(QUICK, 15_000);
        }
    }

    @Test
    void aLongRowOfSlowNeighboursIsFoundAtOnce() {
        assertFoundInTime(range(0, 10));
    }

    @Test
    void aWorkerIsFoundIfAllThatPingedItAreDead() {
        workers.cutOff.addAll(range(0, 8));
        workers.run(QUICK, 15_000);
        assertEquals(Set.of(8), workers.run((from, to) -> to == 8 ? 300 : 1, FOUND_MILLIS));
    }

    @Test
    void aWorkerThatHasJoinedLaterIsFound() {
        workers.add();
        workers.run(QUICK, SlowWorkerDetector.WARM_UP_MILLIS + 1_000);
        assertFoundInTime(Set.of(WORKERS));
    }

    /** All that ping worker 8 without an alarm are at the other end of the link. */
    @Test
    void aBadLinkBetweenTwoOfThreeZonesBlamesNobody() {
        assertEquals(Set.of(), workers.run((from, to) -> from / 8 + to / 8 == 1 ? 300 : 1, 20_000));
    }
}
