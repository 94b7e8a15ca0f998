package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.RoundTrips;
import io.trivet.transport.message.Heartbeat;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RoundTripMeterTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode here = network.addNode("c1", 0);
    private final InMemoryNode worker = network.addNode("w0", 0);
    private long pingMillis = 80;

    RoundTripMeterTest() {
        worker.startHeartbeats(() -> MembershipSamples.worker(worker, 0, 1, 1, Map.of()));
    }

    private void start(Heartbeat own) {
        Scheduler scheduler = here.scheduler();
        new RoundTripMeter(here.nodeList(), scheduler, node -> scheduler.delay(pingMillis), () -> Optional.of(own))
                .start();
    }

    private long millisAfter(int pings) {
        network.advance(pings * RoundTripMeter.INTERVAL_MILLIS);
        return here.nodeList().roundTrips().millisTo(0);
    }

    @Test
    void followsALastingChangeButNotABusyMoment() {
        start(MembershipSamples.controllerInOtherZone(here));
        assertEquals(80, millisAfter(RoundTripMeter.MIN_SAMPLES + 2));

        pingMillis = 900;
        assertEquals(80, millisAfter(RoundTripMeter.SAMPLES / 2));
        assertEquals(RoundTrips.MAX_MILLIS, millisAfter(RoundTripMeter.SAMPLES));

        pingMillis = 2;
        assertEquals(0, millisAfter(RoundTripMeter.MIN_SAMPLES + 2));
    }

    @Test
    void leavesOutASilentWorker() {
        start(MembershipSamples.controllerInOtherZone(here));
        assertEquals(80, millisAfter(RoundTripMeter.MIN_SAMPLES + 2));
        worker.freeze(60_000);
        assertEquals(0, millisAfter(4));
    }

    @Test
    void oneSlowWorkerDoesNotMakeTheOwnZoneDistant() {
        start(MembershipSamples.controller(here, "c1", 0));
        assertEquals(0, millisAfter(RoundTripMeter.SAMPLES));
    }

    @Test
    void countsOnlyALongAndLastingDelayWithinTheOwnZone() {
        InMemoryNode second = network.addNode("w1", 0);
        second.startHeartbeats(() -> MembershipSamples.worker(second, 1, 1, 1, Map.of()));
        start(MembershipSamples.controller(here, "c1", 0));
        assertEquals(0, millisAfter(RoundTripMeter.MIN_SAMPLES + 2));
        assertEquals(80, millisAfter(RoundTripMeter.MIN_SAMPLES_IN_ZONE));

        pingMillis = 20;
        assertEquals(0, millisAfter(3));
    }

    @Test
    void aBusyWorkerDoesNotMakeItsZoneDistant() {
        InMemoryNode busy = network.addNode("w1", 0);
        busy.startHeartbeats(() -> MembershipSamples.worker(busy, 1, 1, 1, Map.of()));
        Scheduler scheduler = here.scheduler();
        Heartbeat own = MembershipSamples.controller(here, "c1", 0);
        Function<NodeInfo, Future<?>> ping = node -> scheduler.delay(node.name().equals("w1") ? 300 : 1);
        new RoundTripMeter(here.nodeList(), scheduler, ping, () -> Optional.of(own)).start();

        network.advance(2 * RoundTripMeter.SAMPLES * RoundTripMeter.INTERVAL_MILLIS);
        assertEquals(0, here.nodeList().roundTrips().longestMillis());
    }
}
