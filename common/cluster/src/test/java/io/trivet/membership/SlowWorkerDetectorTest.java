package io.trivet.membership;

import static io.trivet.membership.PingingWorkers.QUICK;
import static io.trivet.membership.PingingWorkers.SLOW_ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.RoundTrips;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts are the same whether a worker's neighbours are all other workers or only some. */
@ParameterizedClass
@ValueSource(ints = {3, 20})
final class SlowWorkerDetectorTest {
    private final PingingWorkers workers;

    SlowWorkerDetectorTest(int count) {
        workers = new PingingWorkers(count);
    }

    @Test
    void aSlowWorkerReturnsAfterACalmTimeThatGrowsWithEachRelapse() {
        for (int factor : List.of(1, 2, 4)) {
            assertEquals(Set.of(0), workers.run(SLOW_ZERO, 4_000));
            workers.run(QUICK, factor * SlowWorkerDetector.FIRST_CALM_MILLIS - 1_000);
            assertTrue(workers.lists.stream().allMatch(list -> list.isSlow(0)));
            workers.run(QUICK, 3_000);
            assertEquals(Set.of(), workers.run(QUICK, 5_000));
        }
    }

    /** Most of these periods divide a pause between two rounds, or are too short to make one ping late. */
    @ParameterizedTest
    @ValueSource(ints = {150, 167, 180, 230, 250, 270, 400})
    void aWorkerThatRunsOnlyOnceInEachPeriodIsSlow(int periodMillis) {
        IntBinaryOperator starved =
                (from, to) -> to == 0 ? 1 + Math.floorMod(-workers.time.now() - 1, periodMillis) : 1;
        assertEquals(Set.of(0), workers.run(starved, 4_000));
    }

    @Test
    void shortStopsOfABusyWorkerAreNotSlowness() {
        IntBinaryOperator busy = (from, to) -> to == 0 ? Math.max(1, 150 - Math.floorMod(workers.time.now(), 200)) : 1;
        assertEquals(Set.of(), workers.run(busy, 60_000));
    }

    @Test
    void aDistantWorkerIsNotSlow() {
        workers.lists.forEach(list -> list.setRoundTrips(new RoundTrips(Map.of(0, 220L))));
        assertEquals(Set.of(), workers.run((from, to) -> to == 0 ? 300 : 1, 60_000));
    }

    @Test
    void nobodyIsSlowIfAllAre() {
        assertEquals(Set.of(), workers.run((from, to) -> 200 + 200 * to, 60_000));
    }

    @Test
    void oneBadLinkBlamesNeitherEnd() {
        assertEquals(Set.of(), workers.run((from, to) -> from + to == 1 ? 300 : 1, 60_000));
    }

    @Test
    void onePauseIsNotSlowness() {
        workers.cutOff.add(0);
        assertEquals(Set.of(), workers.run(QUICK, 4_000));
        workers.cutOff.clear();
        assertEquals(Set.of(), workers.run(QUICK, 10_000));
    }
}
