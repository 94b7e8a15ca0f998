package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/** Runs the detectors of several workers, whose ring follows their numbers. Heartbeats and alarms arrive at once. */
final class PingingWorkers {
    static final IntBinaryOperator QUICK = (from, to) -> 1;
    static final IntBinaryOperator SLOW_ZERO = (from, to) -> from == 0 || to == 0 ? 300 : 1;
    static final int STEP_MILLIS = 50;

    final VirtualTime time = new VirtualTime();
    final List<NodeList> lists = new ArrayList<>();

    /** These workers send no heartbeats and no alarms, and their pings are lost. */
    final Set<Integer> cutOff = new HashSet<>();

    int pings;
    int alarms;

    private final SimScheduler scheduler = new SimScheduler(time, 0, SimWallClock.exact());
    private final List<SlowWorkerDetector> detectors = new ArrayList<>();
    private final Random random = new Random(1);
    private IntBinaryOperator pingMillis = QUICK;

    PingingWorkers(int count) {
        IntStream.range(0, count).forEach(worker -> add());
        assertEquals(Set.of(), run(SLOW_ZERO, SlowWorkerDetector.WARM_UP_MILLIS), "a new process may be slow");
        run(QUICK, 15_000);
    }

    void add() {
        int self = lists.size();
        lists.add(new NodeList(scheduler::nowMillis, 2_000, left -> {}));
        SlowWorkerDetector detector = new SlowWorkerDetector(
                lists.get(self),
                scheduler,
                to -> ping(self, to.heartbeat().node().number().orElseThrow()),
                () -> publishAlarm(self),
                () -> Optional.of(heartbeat(self)));
        detectors.add(detector);
        scheduler.schedule(random.nextInt(500), () -> {
            publishHeartbeats(self);
            detector.start();
        });
    }

    private Future<?> ping(int from, int to) {
        pings++;
        return scheduler.delay(cutOff.contains(from) || cutOff.contains(to) ? 60_000 : pingMillis.applyAsInt(from, to));
    }

    private void publishAlarm(int from) {
        if (!cutOff.contains(from)) {
            alarms++;
            detectors.forEach(SlowWorkerDetector::onAlarm);
        }
    }

    private void publishHeartbeats(int from) {
        scheduler.schedule(500, () -> publishHeartbeats(from));
        if (!cutOff.contains(from)) {
            Heartbeat heartbeat = heartbeat(from);
            lists.forEach(list -> list.onHeartbeat(heartbeat));
        }
    }

    private Heartbeat heartbeat(int worker) {
        return new Heartbeat(
                new Heartbeat.Node(
                        Heartbeat.Role.WORKER,
                        "w" + worker,
                        "s%03d".formatted(worker),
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
    Set<Integer> run(IntBinaryOperator delays, long millis) {
        pingMillis = delays;
        Set<Integer> slow = new HashSet<>();
        for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
            time.runUntil(time.now() + STEP_MILLIS);
            lists.forEach(list ->
                    IntStream.range(0, lists.size()).filter(list::isSlow).forEach(slow::add));
        }
        return slow;
    }
}
