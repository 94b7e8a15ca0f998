package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.RoundTrips;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Impairments;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the detectors of three workers. They get each other's heartbeats at once. */
final class SlowWorkerDetectorTest {
    private static final IntBinaryOperator QUICK = (from, to) -> 1;
    private static final IntBinaryOperator SLOW_ZERO = (from, to) -> from == 0 || to == 0 ? 300 : 1;

    private final VirtualTime time = new VirtualTime();
    private final SimScheduler scheduler = new SimScheduler(time, 0, SimWallClock.exact());
    private final List<NodeList> lists = new ArrayList<>();
    private IntBinaryOperator pingMillis = QUICK;
    private int paused = -1;

    @BeforeEach
    void start() {
        IntStream.range(0, 3).forEach(self -> {
            lists.add(new NodeList(scheduler::nowMillis, 2_000, left -> {}));
            Function<NodeInfo, Future<?>> ping = to -> scheduler.delay(
                    pingMillis.applyAsInt(self, to.heartbeat().node().number().orElseThrow()));
            new SlowWorkerDetector(lists.get(self), scheduler, ping, () -> Optional.of(heartbeat(self))).start();
        });
        assertEquals(Set.of(), run(SLOW_ZERO, SlowWorkerDetector.WARM_UP_MILLIS), "a new process may be slow");
        run(QUICK, 10_000);
    }

    private Heartbeat heartbeat(int worker) {
        return new Heartbeat(
                new Heartbeat.Node(
                        Heartbeat.Role.WORKER,
                        "w" + worker,
                        "s" + worker,
                        OptionalInt.of(worker),
                        1,
                        "",
                        "",
                        Release.OWN),
                Optional.of(new Heartbeat.Cluster(new UUID(0, 1), Release.OWN.highest())),
                Optional.empty(),
                1,
                new Heartbeat.PartitionReport(
                        Map.of(),
                        Map.of(),
                        0,
                        0,
                        Impairments.NONE,
                        lists.get(worker).foundSlow(),
                        WorkerSet.empty()),
                Heartbeat.StoreReport.NONE,
                0,
                0);
    }

    /** Returns the workers that counted as slow on any node at any time. */
    private Set<Integer> run(IntBinaryOperator delays, long millis) {
        pingMillis = delays;
        Set<Integer> slow = new HashSet<>();
        for (long passed = 0; passed < millis; passed += 500) {
            for (NodeList list : lists) {
                IntStream.range(0, 3)
                        .filter(worker -> worker != paused)
                        .forEach(worker -> list.onHeartbeat(heartbeat(worker)));
                IntStream.range(0, 3).filter(list::isSlow).forEach(slow::add);
            }
            time.runUntil(time.now() + 500);
        }
        return slow;
    }

    @Test
    void aSlowWorkerReturnsAfterACalmTimeThatGrowsWithEachRelapse() {
        for (int factor : List.of(1, 2, 4)) {
            assertEquals(Set.of(0), run(SLOW_ZERO, 4_000));
            run(QUICK, factor * SlowWorkerDetector.FIRST_CALM_MILLIS - 1_000);
            assertTrue(lists.stream().allMatch(list -> list.isSlow(0)));
            run(QUICK, 3_000);
            assertEquals(Set.of(), run(QUICK, 5_000));
        }
    }

    /** Most of these periods divide a pause between two rounds, or are too short to make one ping late. */
    @ParameterizedTest
    @ValueSource(ints = {150, 167, 180, 230, 250, 270, 400})
    void aWorkerThatRunsOnlyOnceInEachPeriodIsSlow(int periodMillis) {
        IntBinaryOperator starved = (from, to) -> to == 0 ? 1 + Math.floorMod(-time.now() - 1, periodMillis) : 1;
        assertEquals(Set.of(0), run(starved, 4_000));
    }

    @Test
    void shortStopsOfABusyWorkerAreNotSlowness() {
        IntBinaryOperator busy = (from, to) -> to == 0 ? Math.max(1, 150 - Math.floorMod(time.now(), 200)) : 1;
        assertEquals(Set.of(), run(busy, 60_000));
    }

    @Test
    void aDistantWorkerIsNotSlow() {
        lists.forEach(list -> list.setRoundTrips(new RoundTrips(Map.of(0, 220L))));
        assertEquals(Set.of(), run((from, to) -> to == 0 ? 300 : 1, 60_000));
    }

    @Test
    void nobodyIsSlowIfAllAre() {
        assertEquals(Set.of(), run((from, to) -> 200 + 200 * to, 60_000));
    }

    @Test
    void oneBadLinkBlamesNeitherEnd() {
        assertEquals(Set.of(), run((from, to) -> from + to == 1 ? 300 : 1, 60_000));
    }

    @Test
    void onePauseIsNotSlowness() {
        paused = 0;
        assertEquals(Set.of(), run((from, to) -> from == 0 || to == 0 ? 60_000 : 1, 4_000));
        paused = -1;
        assertEquals(Set.of(), run(QUICK, 10_000));
    }
}
