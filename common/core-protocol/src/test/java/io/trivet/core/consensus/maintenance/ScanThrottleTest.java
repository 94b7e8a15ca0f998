package io.trivet.core.consensus.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ScanThrottleTest {
    private final ManualScheduler scheduler = new ManualScheduler();
    private long operations;
    private boolean isAwaited;
    private final ScanThrottle throttle =
            new ScanThrottle(scheduler, LimitRegistry.unread(), () -> operations, () -> isAwaited);
    private final List<Promise<String>> started = new ArrayList<>();

    private Future<String> submit() {
        return submit(() -> false, false);
    }

    private Future<String> submit(BooleanSupplier hasEnded, boolean urgent) {
        return urgent
                ? throttle.submitUrgent(hasEnded, String.class, this::start)
                : throttle.submit(hasEnded, this::start);
    }

    private Future<String> start() {
        Promise<String> scan = Promise.promise();
        started.add(scan);
        return scan.future();
    }

    @Test
    void urgentScansRunFirst() {
        Future<String> first = submit();
        Future<String> second = submit();
        Future<String> urgent = submit(() -> false, true);
        started.get(0).complete("one");
        started.get(1).complete("two");
        assertTrue(first.succeeded() && urgent.succeeded());
        assertEquals(3, started.size());
        assertTrue(!second.isComplete(), "the last");
    }

    @Test
    void anIdleLaneDoesNotPause() {
        submit();
        submit();
        scheduler.advance(1_000);
        operations += 5;
        started.get(0).complete("rows");
        assertEquals(2, started.size());
    }

    @Test
    void anUrgentScanSkipsThePause() {
        submit();
        submit();
        serveClientsFor(20);
        started.get(0).complete("rows");
        Future<String> urgent = submit(() -> false, true);
        started.get(1).complete("urgent");
        assertEquals("urgent", urgent.result());
        assertEquals(2, started.size(), "the pause goes on");
    }

    @Test
    void scansDoNotPauseWhileOtherWorkWaitsForThem() {
        isAwaited = true;
        submit();
        submit();
        serveClientsFor(20);
        started.get(0).complete("rows");
        assertEquals(2, started.size());
    }

    private void serveClientsFor(long millis) {
        scheduler.advance(millis);
        operations += millis;
    }

    @Test
    void runsOneScanAtATime() {
        Future<String> first = submit();
        Future<String> second = submit();
        assertEquals(1, started.size());
        started.get(0).complete("rows");
        assertEquals("rows", first.result());
        assertEquals(2, started.size());
        started.get(1).fail("timed out");
        assertTrue(second.failed());
    }

    @Test
    void aFailureLetsTheNextBegin() {
        submit();
        submit();
        started.get(0).fail("timed out");
        assertEquals(2, started.size());
    }

    @Test
    void skipsScansOfEndedLeaderships() {
        submit();
        AtomicBoolean ended = new AtomicBoolean();
        Future<String> never = submit(ended::get, false);
        Future<String> last = submit();
        ended.set(true);
        started.get(0).complete("");
        assertTrue(never.failed());
        assertEquals(2, started.size(), "the one after it");
        started.get(1).complete("rows");
        assertEquals("rows", last.result());
    }

    @Test
    void aBusyLanePausesInProportionToTheScan() {
        submit();
        submit();
        submit();
        serveClientsFor(20);
        started.get(0).complete("rows");
        scheduler.advance(39);
        assertEquals(1, started.size());
        scheduler.advance(1);
        assertEquals(2, started.size());
        serveClientsFor(60_000);
        started.get(1).complete("rows");
        scheduler.advance(500);
        assertEquals(3, started.size(), "the cooldown is capped");
    }

    @Test
    void immediateResultsDoNotGrowTheStack() {
        Promise<String> first = Promise.promise();
        throttle.submit(() -> false, first::future);
        List<Future<String>> many = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            many.add(throttle.submit(() -> false, () -> Future.succeededFuture("at once")));
        }
        first.complete("");
        assertTrue(many.stream().allMatch(Future::succeeded));
    }
}
