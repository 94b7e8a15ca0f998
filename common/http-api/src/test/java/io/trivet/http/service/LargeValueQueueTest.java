package io.trivet.http.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the queueing and rejection of large transfers. */
class LargeValueQueueTest {
    private final ManualScheduler scheduler = new ManualScheduler();
    private final LargeValueQueue queue =
            new LargeValueQueue(scheduler, 100, () -> new ProblemException(ProblemType.OVERLOADED, "overloaded"));
    private final List<Promise<Long>> started = new ArrayList<>();

    private Future<Long> transfer(int bytes, long timeout) {
        return queue.run(bytes, timeout, left -> {
            Promise<Long> work = Promise.promise();
            started.add(work);
            return work.future().map(left);
        });
    }

    @Test
    void aTransferWaitsForRoomAndGetsTheTimeThatIsLeft() {
        transfer(60, 5_000);
        transfer(60, 5_000);
        Future<Long> third = transfer(60, 5_000);
        scheduler.advance(300);
        assertEquals(2, started.size());
        started.get(0).fail("a failure makes room too");
        started.get(2).complete();
        assertEquals(4_700, third.result());
    }

    @Test
    void aStuckTransferGivesUpItsPlace() {
        transfer(100, 30_000);
        transfer(100, 30_000);
        scheduler.advance(5_000);
        assertEquals(2, started.size());
    }

    @Test
    void aTransferThatWaitedTooLongNeverStarts() {
        transfer(100, 5_000);
        Future<Long> late = transfer(100, 500);
        scheduler.advance(450);
        assertInstanceOf(ProblemException.class, late.cause());
        started.get(0).complete();
        assertEquals(1, started.size());
    }

    @Test
    void refusesAtOnceWhenTheQueueIsTooSlowForTheTimeout() {
        transfer(100, 5_000);
        transfer(100, 5_000);
        transfer(100, 5_000);
        scheduler.advance(1_500);
        started.get(0).complete();
        assertInstanceOf(ProblemException.class, transfer(100, 500).cause());
        assertFalse(transfer(100, 30_000).isComplete());
    }

    @Test
    void transfersThatTimeOutDoNotSlowTheQueue() {
        for (int i = 0; i < 10; i++) {
            transfer(60, 5_000);
            scheduler.advance(5_000);
            started.get(i).complete();
        }
        transfer(60, 5_000);
        transfer(60, 5_000);
        assertEquals(12, started.size());
    }
}
