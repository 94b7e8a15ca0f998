package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScanThrottleTest {
    private final ManualScheduler scheduler = new ManualScheduler();
    private long operations;
    private final ScanThrottle throttle = new ScanThrottle(scheduler, () -> operations);
    private final List<Promise<String>> started = new ArrayList<>();

    private static Proposer proposer() {
        return new Proposer(
                ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), ConsensusSettings.DEFAULT),
                0,
                PartitionConfig.of(1, WorkerSet.of(1, 2, 3)),
                Ballot.of(1, 1, 1),
                refused -> {});
    }

    private Future<String> submit(Proposer proposer) {
        return submit(proposer, false);
    }

    private Future<String> submit(Proposer proposer, boolean urgent) {
        return throttle.submit(proposer, urgent, () -> {
            Promise<String> scan = Promise.promise();
            started.add(scan);
            return scan.future();
        });
    }

    @Test
    void urgentScansRunFirst() {
        Future<String> first = submit(proposer());
        Future<String> second = submit(proposer());
        Future<String> urgent = submit(proposer(), true);
        started.get(0).complete("one");
        started.get(1).complete("two");
        assertTrue(first.succeeded() && urgent.succeeded());
        assertEquals(3, started.size());
        assertTrue(!second.isComplete(), "the last");
    }

    @Test
    void anIdleLaneDoesNotPause() {
        submit(proposer());
        submit(proposer());
        scheduler.advance(1_000);
        operations += 5;
        started.get(0).complete("rows");
        assertEquals(2, started.size());
    }

    @Test
    void anUrgentScanSkipsThePause() {
        submit(proposer());
        submit(proposer());
        serveClientsFor(20);
        started.get(0).complete("rows");
        Future<String> urgent = submit(proposer(), true);
        started.get(1).complete("urgent");
        assertEquals("urgent", urgent.result());
        assertEquals(2, started.size(), "the pause goes on");
    }

    private void serveClientsFor(long millis) {
        scheduler.advance(millis);
        operations += millis;
    }

    @Test
    void runsOneScanAtATime() {
        Future<String> first = submit(proposer());
        Future<String> second = submit(proposer());
        assertEquals(1, started.size());
        started.get(0).complete("rows");
        assertEquals("rows", first.result());
        assertEquals(2, started.size());
        started.get(1).fail("timed out");
        assertTrue(second.failed());
    }

    @Test
    void aFailureLetsTheNextBegin() {
        submit(proposer());
        submit(proposer());
        started.get(0).fail("timed out");
        assertEquals(2, started.size());
    }

    @Test
    void skipsScansOfEndedLeaderships() {
        submit(proposer());
        Proposer lost = proposer();
        Future<String> never = submit(lost);
        Future<String> last = submit(proposer());
        lost.end();
        started.get(0).complete("");
        assertTrue(never.failed());
        assertEquals(2, started.size(), "the one after it");
        started.get(1).complete("rows");
        assertEquals("rows", last.result());
    }

    @Test
    void aBusyLanePausesInProportionToTheScan() {
        submit(proposer());
        submit(proposer());
        submit(proposer());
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
        throttle.submit(proposer(), false, first::future);
        List<Future<String>> many = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            many.add(throttle.submit(proposer(), false, () -> Future.succeededFuture("at once")));
        }
        first.complete("");
        assertTrue(many.stream().allMatch(Future::succeeded));
    }
}
