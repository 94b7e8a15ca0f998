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
    private final ScanThrottle scans = new ScanThrottle(scheduler);
    private final List<Promise<String>> begun = new ArrayList<>();

    private static Proposer proposer() {
        return new Proposer(
                ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), ConsensusSettings.DEFAULT),
                0,
                PartitionConfig.of(1, WorkerSet.of(1, 2, 3)),
                Ballot.of(1, 1, 1),
                refused -> {});
    }

    private Future<String> take(Proposer proposer) {
        return take(proposer, false);
    }

    private Future<String> take(Proposer proposer, boolean urgent) {
        return scans.submit(
                proposer,
                urgent,
                () -> {
                    Promise<String> scan = Promise.promise();
                    begun.add(scan);
                    return scan.future();
                },
                "few rows"::equals);
    }

    @Test
    void whatIsUrgentComesFirst() {
        Future<String> first = take(proposer());
        Future<String> second = take(proposer());
        Future<String> urgent = take(proposer(), true);
        begun.get(0).complete("one");
        begun.get(1).complete("two");
        assertTrue(first.succeeded() && urgent.succeeded());
        assertEquals(3, begun.size());
        assertTrue(!second.isComplete(), "the last");
    }

    @Test
    void fewRowsNeedNoRest() {
        take(proposer());
        take(proposer());
        scheduler.advance(1_000);
        begun.get(0).complete("few rows");
        assertEquals(2, begun.size());
    }

    @Test
    void oneBeginsWhenTheOneBeforeHasEnded() {
        Future<String> first = take(proposer());
        Future<String> second = take(proposer());
        assertEquals(1, begun.size());
        begun.get(0).complete("rows");
        assertEquals("rows", first.result());
        assertEquals(2, begun.size());
        begun.get(1).fail("too few members answered in time");
        assertTrue(second.failed());
    }

    @Test
    void aFailureLetsTheNextBegin() {
        take(proposer());
        take(proposer());
        begun.get(0).fail("too few members answered in time");
        assertEquals(2, begun.size());
    }

    @Test
    void whoseLeadershipIsOverIsNotAskedFor() {
        take(proposer());
        Proposer lost = proposer();
        Future<String> never = take(lost);
        Future<String> last = take(proposer());
        lost.end();
        begun.get(0).complete("");
        assertTrue(never.failed());
        assertEquals(2, begun.size(), "the one after it");
        begun.get(1).complete("rows");
        assertEquals("rows", last.result());
    }

    @Test
    void theLongerOneTookTheLongerTheNextWaits() {
        take(proposer());
        take(proposer());
        take(proposer());
        scheduler.advance(20);
        begun.get(0).complete("rows");
        scheduler.advance(79);
        assertEquals(1, begun.size());
        scheduler.advance(1);
        assertEquals(2, begun.size());
        scheduler.advance(60_000);
        begun.get(1).complete("rows");
        scheduler.advance(500);
        assertEquals(3, begun.size(), "no rest is long");
    }

    @Test
    void manyThatEndAtOnceDoNotGrowTheStack() {
        Promise<String> first = Promise.promise();
        scans.submit(proposer(), false, first::future, rows -> false);
        List<Future<String>> many = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            many.add(scans.submit(proposer(), false, () -> Future.succeededFuture("at once"), rows -> false));
        }
        first.complete("");
        assertTrue(many.stream().allMatch(Future::succeeded));
    }
}
