package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.load.PacedLoad.TimedOperation;
import io.trivet.benchmark.load.PacedLoad.Timetable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PacedLoadTest {
    private static final int FEW = 10;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close();
    }

    private static List<TimedOperation> stopped(PacedLoad load) throws Exception {
        return load.stop().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @Test
    void lateClientCatchesUpWithoutSkippingOperations() throws Exception {
        CountDownLatch sent = new CountDownLatch(FEW);
        Promise<Boolean> first = Promise.promise();
        AtomicInteger count = new AtomicInteger();
        PacedLoad load = PacedLoad.start(vertx, 1_000, List.of(() -> {
            sent.countDown();
            return count.getAndIncrement() == 0 ? first.future() : Future.succeededFuture(true);
        }));
        vertx.setTimer(50, passed -> first.complete(true));
        assertTrue(sent.await(10, TimeUnit.SECONDS));
        List<TimedOperation> all = stopped(load);
        assertEquals(count.get(), all.size());
        for (int turn = 1; turn < all.size(); turn++) {
            assertEquals(1_000_000, all.get(turn).dueNanos() - all.get(turn - 1).dueNanos(), 1);
        }
        // The second operation was due after 1 ms, but had to wait for the first response.
        assertTrue(all.get(1).endNanos() >= all.get(0).endNanos());
    }

    @Test
    void recordsFailedOperations() throws Exception {
        CountDownLatch sent = new CountDownLatch(FEW);
        PacedLoad load = PacedLoad.start(vertx, 1_000, List.of(() -> {
            sent.countDown();
            return Future.failedFuture("refused");
        }));
        assertTrue(sent.await(10, TimeUnit.SECONDS));
        List<TimedOperation> all = stopped(load);
        assertTrue(all.size() >= FEW);
        assertTrue(all.stream().noneMatch(TimedOperation::succeeded));
    }

    @Test
    void timetableSpacesClientsEvenly() {
        Timetable timetable = new Timetable(7, 100, 4);
        assertEquals(7, timetable.dueNanos(0, 0));
        assertEquals(7 + NANOS_PER_SECOND / 100, timetable.dueNanos(1, 0));
        assertEquals(7 + NANOS_PER_SECOND / 100 * 4, timetable.dueNanos(0, 1));
    }

    @Test
    void timetableDoesNotDrift() {
        Timetable timetable = new Timetable(0, 3, 1);
        assertEquals(1_000 * NANOS_PER_SECOND, timetable.dueNanos(0, 3_000));
    }
}
